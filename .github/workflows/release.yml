# Publishes the package when a tag such as v1.0.0 or v1.0.0-rc.1 is pushed.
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
  # Only this step notices a change to what MySQL, MongoDB, the coordination services or bully store or send.
  upgrade-stores:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: buildpack-deps:bookworm
      options: --init
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # It builds the previous release.
      - uses: ./.github/actions/check
        with:
          step: upgrade-stores
  matrix:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # It installs the package from this repository.
      - uses: ./.github/actions/check
        with:
          step: matrix
  # Whatever runs in this job could publish in our name. So it runs only the build tools of package-lock.json, without
  # install scripts, and restores no cache that another job has written.
  publish:
    needs: [checks, upgrade-stores, matrix]
    permissions:
      contents: read
      id-token: write # npm recognizes its trusted publisher by this token
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          package-manager-cache: false
      - name: The tag names the version of package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - name: package.json has the name to publish under (see "The first publication" in RELEASING.md)
        run: test -n "$(node -p 'require("./package.json").config?.publishedName ?? ""')"
      - run: npm ci --ignore-scripts
      - name: npm compares the package's repository with the publisher's
        run: npm pkg set repository.type=git repository.url="git+https://github.com/$GITHUB_REPOSITORY.git"
      - run: npm run pack:npm
      # A version from any other commit, such as a stranger's, makes `npm publish` fail.
      - name: Publish, unless this commit was published by hand
        run: |
          name=$(node -p 'require("./package.json").config.publishedName')
          published=$(npm view "$name@${GITHUB_REF_NAME#v}" gitHead || true)
          test "$published" = "$(git rev-parse HEAD)" || npm publish ./.cache/npm.tgz --access public --tag "$NPM_TAG"
        env:
          # npm refuses a prerelease without a tag, and an install without a tag must not get a candidate.
          NPM_TAG: ${{ contains(github.ref_name, '-') && 'next' || 'latest' }}
