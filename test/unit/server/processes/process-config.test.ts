import { expect, test } from "vitest";
import { loadConfig } from "../../../../src/config/index.ts";
import { childProcessConfig } from "../../../../src/server/processes/process-config.ts";
import { configInput } from "../../../support/config/config-input.ts";

const first = { dataDir: "/data", port: 8075 };
const third = (flags: Record<string, string>, toml = "") => {
  const config = loadConfig(configInput({ toml, flags: { processes: "4", ...flags } }));
  return childProcessConfig(config, 3, first);
};

test("a further process has its own directory, free ports after the others', and joins through the first", () => {
  const config = third({ "ready-file": "/ready", "join-addr": "http://elsewhere" });
  expect(config).toMatchObject({
    ...{ dataDir: "/data/processes/3", nodeName: undefined, processes: 1, readyFile: undefined, socketPath: undefined },
    grpc: { host: "127.0.0.1", port: 8079, explicit: false },
    http: { host: "127.0.0.1", port: 8080, explicit: false },
    gossip: { host: "127.0.0.1", port: 7948, explicit: false },
    joinAddrs: [{ scheme: "grpc", host: "127.0.0.1", port: 8075 }],
    cache: { dir: undefined },
  });
});

test("what is given for the first process is made different for the others", () => {
  const toml = 'prometheus_listen_addr = "127.0.0.1:9236"\nsocket_path = "/run/g"\n[cache]\ndir = "/fast"';
  const config = third({ "node-name": "n".repeat(128), "listen-addr": "127.0.0.1:0", "gossip-addr": "127.0.0.1:65535" }, toml);
  expect(config).toMatchObject({
    nodeName: `${"n".repeat(125)}-3`,
    grpc: { port: 0 },
    gossip: { port: 65_535 },
    // Prometheus is told this port, so another one would not do.
    prometheus: { port: 9238, explicit: true },
    socketPath: undefined,
    cache: { dir: "/fast/processes/3" },
  });
});

test.each([
  ["0.0.0.0:8075", "127.0.0.1"],
  [":8075", "127.0.0.1"],
  ["[::]:8075", "::1"],
  ["10.0.0.1:8075", "10.0.0.1"],
])("the first process that listens on %s is reached at %s", (address, host) => {
  expect(third({ "listen-addr": address, insecure: "true" }).joinAddrs).toMatchObject([{ host, port: 8075 }]);
});
