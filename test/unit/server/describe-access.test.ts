import { expect, test } from "vitest";
import { loadConfig } from "../../../src/config/index.ts";
import { describeAccess } from "../../../src/server/describe-access.ts";
import { configInput } from "../../support/config/config-input.ts";

const key = Buffer.alloc(32, 1).toString("base64");

function access(given: Parameters<typeof configInput>[0]): Record<string, string> {
  return Object.fromEntries(describeAccess(loadConfig(configInput(given))).map(({ name, message }) => [name, message]));
}

test("without any guard, everybody who reaches a port may use it", () => {
  const flags = { insecure: true, "listen-addr": "0.0.0.0:1", "gossip-addr": "[::]:3" };
  expect(access({ flags, env: { GITALY_PROMETHEUS_LISTEN_ADDR: "10.0.0.1:4" } })).toEqual({
    grpc_access: "gRPC on 0.0.0.0:1: anyone who reaches the port may read, write and remove every repository",
    gossip_access: "gossip on [::]:3: anyone who reaches the port may join the cluster",
    metrics_access: "metrics on 10.0.0.1:4: anyone who reaches the port may read them",
  });
});

test("a token guards gRPC, and keys guard gossip", () => {
  const env = { GITALY_AUTH_TOKEN: "secret", GITALY_CLUSTER_ENCRYPTION_KEYS: key };
  expect(access({ flags: { "listen-addr": "0.0.0.0:1" }, env })).toEqual({
    grpc_access: expect.stringMatching(
      /: anyone who reaches the port and knows auth\.token may .*; whoever can read the traffic .*, so keep listen_addr on loopback and use tls_listen_addr$/,
    ),
    gossip_access: "gossip on 127.0.0.1:7946: every user of this machine who has a key of cluster.encryption_keys may join the cluster",
  });
});

test("over TLS nobody can read the traffic, and certificates are proofs as well", () => {
  const toml = '[tls]\ncertificate_path = "c"\nkey_path = "k"\nclient_ca_path = "a"';
  const env = { GITALY_AUTH_TOKEN: "secret", GITALY_TLS_LISTEN_ADDR: "0.0.0.0:9" };
  expect(describeAccess(loadConfig(configInput({ toml, env }))).map(({ message }) => message)).toContain(
    "gRPC over TLS on 0.0.0.0:9: anyone who reaches the port and knows auth.token and has a certificate from tls.client_ca_path may read, write and remove every repository",
  );
});

test("while a token or keys are introduced, they guard nothing", () => {
  const env = { GITALY_AUTH_TOKEN: "secret", GITALY_AUTH_TRANSITIONING: "true", GITALY_CLUSTER_ENCRYPTION_KEYS: key };
  const flags = { insecure: true, "listen-addr": "0.0.0.0:1" };
  expect(access({ flags, env: { ...env, GITALY_CLUSTER_ENCRYPTION: "accepted" } })).toEqual({
    grpc_access: expect.stringMatching(
      /: anyone who reaches the port may .*, because auth\.transitioning lets callers in without auth\.token$/,
    ),
    gossip_access: "gossip on 127.0.0.1:7946: every user of this machine may join the cluster",
  });
});

test("a node on a plain disk has no gossip, and its socket is open to whoever may open the file", () => {
  const toml = 'socket_path = "/run/g"\n[auth]\ntoken = "x"\n[[storage]]\nname = "a"\npath = "/a"';
  expect(access({ toml })).toEqual({
    grpc_access: "gRPC on /run/g: whoever may open the socket and knows auth.token may read, write and remove every repository",
  });
});
