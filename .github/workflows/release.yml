# Publishes the package when a tag such as v0.8.0 is pushed.
# npm must know this workflow as a trusted publisher of the package (https://docs.npmjs.com/trusted-publishers), so there
# is no token to keep.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  checks:
    uses: ./.github/workflows/ci.yml
  publish:
    needs: checks
    permissions:
      contents: read
      id-token: write # for the provenance that npm shows beside the package
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The matrix installs the package from this repository.
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          registry-url: https://registry.npmjs.org
      - name: The tag names the version of package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: .ci/run matrix
      - name: Provenance needs the address of this repository
        run: npm pkg set repository.type=git repository.url="git+https://github.com/$GITHUB_REPOSITORY.git"
      - run: npm publish --provenance --access public
