# The image of `mandate serve`, and what an image of your own takes `mandate run` from (docs/backends/kubernetes.md).
# Build in the root of the repository: docker build -f deploy/Dockerfile -t mandate:1.0.0-rc.3 .

FROM node:26-bookworm-slim AS build
WORKDIR /build
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts
# Only what Dockerfile.dockerignore lets in. `npm run matrix` builds from that list.
COPY . .
RUN npm run build && npm prune --omit=dev

FROM node:26-bookworm-slim
ENV NODE_ENV=production
COPY --from=build /build/node_modules /opt/mandate/node_modules
COPY --from=build /build/lib /opt/mandate/lib
COPY package.json LICENSE /opt/mandate/
COPY bin /opt/mandate/bin
RUN ln -s /opt/mandate/bin/mandate.js /usr/local/bin/mandate
# A number, so that runAsNonRoot can be checked. Nothing is written: the root file system may be read-only.
USER 65532:65532
ENTRYPOINT ["mandate"]
