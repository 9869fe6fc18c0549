import { expect, test } from "vitest";
import { loadConfig, showConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const key = "-----BEGIN PRIVATE KEY-----\\nMIGH\\n-----END PRIVATE KEY-----\\n";
const load = (toml: string) => loadConfig(configInput({ toml }));
const problems = (toml: string) => problemsOf(() => load(toml));
const pair = '[tls]\ncertificate_path = "node.crt"\nkey_path = "/k"\n';
const storage = '[[storage]]\nname = "default"\npath = "/r"\n';

test("the keys and their flags are read, and paths are those of the working directory", () => {
  const flags = { "tls-listen-addr": "127.0.0.1:1", "https-addr": "127.0.0.1:2", "ca-file": "ca.crt" };
  const env = { GITALY_TLS_CERTIFICATE_PATH: "node.crt", GITALY_TLS_KEY_PATH: "node.key", GITALY_TLS_CLIENT_CA_PATH: "clients.crt" };
  expect(loadConfig(configInput({ flags, env }))).toMatchObject({
    ...{ grpcOverTls: { host: "127.0.0.1", port: 1, explicit: true }, https: { host: "127.0.0.1", port: 2, explicit: true } },
    tls: {
      ...{ certificatePath: "/home/u/node.crt", keyPath: "/home/u/node.key", key: undefined },
      ...{ clientCaPath: "/home/u/clients.crt", caPath: "/home/u/ca.crt", minVersion: "TLSv1.2" },
    },
  });
  expect(load(`[tls]\ncertificate_path = "c"\nkey = "${key}"`).tls.key).toBe(key.replaceAll("\\n", "\n"));
});

test("Gitaly's keys for TLS keep their names and their meaning", () => {
  const config = load(`tls_listen_addr = "127.0.0.1:9999"\n${pair}min_version = "TLS 1.3"\n${storage}`);
  expect(config).toMatchObject({
    grpc: undefined,
    grpcOverTls: { host: "127.0.0.1", port: 9999, explicit: true },
    tls: { certificatePath: "/home/u/node.crt", keyPath: "/k", minVersion: "TLSv1.3" },
  });
  expect(load(`tls_listen_addr = "127.0.0.1:9999"\n${pair}`).grpc).toMatchObject({ host: "127.0.0.1", port: 8075 });
  expect(load(`tls_listen_addr = ""\n[tls]\ncertificate_path = ""\nkey = ""\n${storage}`).grpcOverTls).toBeUndefined();
});

test.each([
  ['tls_listen_addr = "127.0.0.1:1"', "tls_listen_addr: needs tls.certificate_path"],
  ['https_addr = "127.0.0.1:1"', "https_addr: needs tls.certificate_path"],
  ['tls.certificate_path = "c"', "tls.certificate_path: needs tls.key_path, or tls.key"],
  ['tls.key_path = "k"', "tls.key_path: needs tls.certificate_path"],
  [`${pair}key = "${key}"`, "tls.key: cannot be combined with tls.key_path; give one of them"],
  [`${pair}client_ca_path = "c"`, "tls.client_ca_path: needs tls_listen_addr"],
  [`${pair}min_version = "TLS 1.1"`, 'tls.min_version: must be "TLS 1.2" or "TLS 1.3", not "TLS 1.1"'],
])("%j is refused", (toml, problem) => {
  expect(problems(toml)).toEqual([expect.stringContaining(problem)]);
});

test("a listener over TLS needs a guard beyond loopback like others, and certificates of clients are one", () => {
  const grpc = `tls_listen_addr = "0.0.0.0:9999"\n${pair}`;
  expect(problems(grpc)).toEqual([expect.stringContaining("the gRPC over TLS listener on 0.0.0.0:9999 is open beyond loopback")]);
  expect(problems(`${grpc}client_ca_path = "c"`)).toEqual([]);
  expect(problems(`${grpc}[auth]\ntoken = "secret"`)).toEqual([]);
  const http = `https_addr = "0.0.0.0:8443"\n${pair}`;
  expect(problems(http)).toEqual([expect.stringContaining("give http.auth")]);
  expect(problems(`${http}[http]\nauth = "basic"\npassword_file = "users"`)).toEqual([]);
});

test("config show hides the key, and the mask is no key", () => {
  const { toml } = showConfig(configInput({ toml: `[tls]\ncertificate_path = "c"\nkey = "${key}"` }));
  expect(toml).not.toContain("MIGH");
  expect(problems(toml)).toEqual([expect.stringContaining("tls.key: must be a private key in PEM")]);
});
