# A cluster to try on one machine: three nodes, an S3 server, PostgreSQL with a replica, and Redis. See docs/guides/compose.md.
#
#   docker compose up --build --wait
#   docker compose exec node-1 gitaly repo create demo/app.git
#
# The passwords are public and the nodes do not authenticate clients. Do not expose it beyond your own machine.
name: gitaly-gossip

x-node: &node
  # node-1 builds the image for all three.
  image: gitaly-gossip:checkout
  pull_policy: never
  command: ["serve", "--join-addr", "http://node-1:8075", "--join-addr", "http://node-2:8075", "--join-addr", "http://node-3:8075"]
  environment: &node-environment
    GITALY_DATA_DIR: /var/lib/gitaly
    GITALY_LISTEN_ADDR: 0.0.0.0:8075
    GITALY_HTTP_ADDR: 0.0.0.0:8076
    GITALY_CLUSTER_GOSSIP_ADDR: 0.0.0.0:7946
    GITALY_INSECURE: "true"
    # Redirects and signed URLs would name hosts that resolve only inside the Compose network.
    GITALY_ROUTING_HTTP: relay
    GITALY_LFS_SIGNED_URLS: "false"
    GITALY_OBJECT_STORAGE_URL: s3://gitaly/cluster?endpoint=http://s3:8333&region=us-east-1&forcePathStyle=true
    AWS_ACCESS_KEY_ID: gitaly
    AWS_SECRET_ACCESS_KEY: only-for-trying
    GITALY_DATABASE_URL: postgres://gitaly:only-for-trying@db-primary/gitaly
    GITALY_DATABASE_REPLICAS: postgres://gitaly:only-for-trying@db-replica/gitaly
    GITALY_DATABASE_STICKING_STORE: redis
    GITALY_DATABASE_STICKING_REDIS_URL: redis://redis:6379
  depends_on:
    s3: { condition: service_healthy }
    db-primary: { condition: service_healthy }
    db-replica: { condition: service_healthy }
    redis: { condition: service_healthy }
  healthcheck:
    test: ["CMD", "node", "-e", "fetch('http://127.0.0.1:8076/-/ready').then((r) => process.exit(r.ok ? 0 : 1), () => process.exit(1))"]
    interval: 5s
    retries: 24
  # Time for a node to drain.
  stop_grace_period: 60s

services:
  node-1:
    <<: *node
    build: { context: ., dockerfile: docs/deploy/Dockerfile }
    environment: { <<: *node-environment, GITALY_NODE_NAME: node-1, GITALY_ADVERTISE_HOST: node-1 }
    ports: ["127.0.0.1:8075:8075", "127.0.0.1:8076:8076"]
  node-2:
    <<: *node
    environment: { <<: *node-environment, GITALY_NODE_NAME: node-2, GITALY_ADVERTISE_HOST: node-2 }
  node-3:
    <<: *node
    environment: { <<: *node-environment, GITALY_NODE_NAME: node-3, GITALY_ADVERTISE_HOST: node-3 }

  s3:
    image: chrislusf/seaweedfs:4.18
    command:
      - server
      - -s3
      # Only the S3 gateway asks for credentials, so the master, the volume server and the filer stay on loopback.
      - -ip=127.0.0.1
      - -s3.ip.bind=0.0.0.0
      - -s3.port.iceberg=0
      - -master.peers=none
      # A bucket takes several volumes. The default derives their number from the free space, and leaves too few on a small disk.
      - -volume.max=200
    environment: { AWS_ACCESS_KEY_ID: gitaly, AWS_SECRET_ACCESS_KEY: only-for-trying }
    volumes: ["s3:/data"]
    healthcheck:
      # Writes an object. The first write creates the bucket.
      test: ["CMD", "curl", "-fsS", "--aws-sigv4", "aws:amz:us-east-1:s3", "-u", "gitaly:only-for-trying",
        "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD", "-X", "PUT", "-d", "ok", "http://127.0.0.1:8333/gitaly/health"]
      interval: 5s
      retries: 24

  db-primary:
    image: postgres:17
    environment: &database { POSTGRES_USER: gitaly, POSTGRES_PASSWORD: only-for-trying, POSTGRES_DB: gitaly }
    configs:
      - { source: allow-replication, target: /docker-entrypoint-initdb.d/allow-replication.sh }
    volumes: ["db-primary:/var/lib/postgresql/data"]
    healthcheck: { test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "gitaly"], interval: 5s, retries: 12 }
  db-replica:
    image: postgres:17
    user: postgres
    environment: { <<: *database, PGPASSWORD: only-for-trying }
    # Copies the primary once, then follows it.
    entrypoint:
      - bash
      - -c
      - |
        [ -s "$$PGDATA/PG_VERSION" ] || pg_basebackup -h db-primary -U gitaly -D "$$PGDATA" --write-recovery-conf --wal-method=stream
        chmod 700 "$$PGDATA" && exec postgres
    depends_on:
      db-primary: { condition: service_healthy }
    volumes: ["db-replica:/var/lib/postgresql/data"]
    healthcheck: { test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "gitaly"], interval: 5s, retries: 12 }

  redis:
    image: redis:7
    healthcheck: { test: ["CMD", "redis-cli", "ping"], interval: 5s, retries: 12 }

configs:
  allow-replication:
    content: |
      echo "host replication all all scram-sha-256" >>"$$PGDATA/pg_hba.conf"

volumes:
  s3:
  db-primary:
  db-replica:
