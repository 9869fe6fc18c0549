# The image of a node, for Docker Compose and Kubernetes. Build it from the root of the repository:
#
#   docker build -f docs/deploy/Dockerfile -t gitaly-gossip .
#
# Debian 13 has git 2.47. Merges read .gitattributes from git 2.43 on, and reftable repositories need 2.45.
FROM node:24-trixie-slim AS build
WORKDIR /opt/gitaly
COPY . .
RUN node .ci/ensure.mjs
# The libraries for Google Cloud Storage and Azure are optional peers. As required ones they stay, at the lockfile's versions.
RUN npm pkg delete devDependencies peerDependenciesMeta && npm prune --ignore-scripts --no-audit --no-fund

FROM node:24-trixie-slim
# bzip2: tar.bz2 archives. git-filter-repo: RewriteHistory.
# gpg, gpg-agent and openssh-client: commit signing. procps: the embedded PostgreSQL's process checks.
# tini: reaps the orphaned processes of git and hooks, which Node.js does not do as PID 1.
RUN apt-get update \
  && apt-get install -y --no-install-recommends bzip2 ca-certificates git git-filter-repo gpg gpg-agent openssh-client procps tini \
  && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/gitaly /opt/gitaly
RUN ln -s /opt/gitaly/cmd/gitaly/gitaly.js /usr/local/bin/gitaly && install -d -o 1000 -g 1000 /var/lib/gitaly
# The user `node`, by number so that Kubernetes can verify runAsNonRoot.
USER 1000:1000
ENV GITALY_DATA_DIR=/var/lib/gitaly
VOLUME /var/lib/gitaly
EXPOSE 8075 8076 7946 7946/udp
ENTRYPOINT ["tini", "-s", "--", "gitaly"]
CMD ["serve"]
