import { createServer, type Server } from "node:net";
import { afterEach, expect, test } from "vitest";
import { listenOnFree } from "../../../../src/server/listeners/free-port.ts";
import { findGrpcPort, wantedAddress } from "../../../../src/server/listeners/listeners.ts";
import { reserveHost } from "../../../support/network/reserved-port.ts";

const taken = new Set<number>();
const inUse = () => Promise.reject(new Error("cannot listen", { cause: Object.assign(new Error("in use"), { code: "EADDRINUSE" }) }));
const listen = (_host: string, port: number) => (taken.has(port) ? inUse() : Promise.resolve(port));
const wanted = (port: number, explicit = false) => ({ host: "127.0.0.1", port, explicit });
const servers: Server[] = [];
afterEach(() => {
  taken.clear();
  for (const server of servers.splice(0)) server.close();
});

test("a listener uses the next free port if its default one is taken or expected to be a peer's", async () => {
  taken.add(8075).add(8076);
  expect(await listenOnFree("grpc", wanted(8075), new Set([8077]), listen)).toBe(8078);
});

test("a configured port is used even if a peer is expected there, and is an error if taken", async () => {
  expect(await listenOnFree("grpc", wanted(8075, true), new Set([8075]), listen)).toBe(8075);
  taken.add(8075);
  await expect(listenOnFree("grpc", wanted(8075, true), new Set(), listen)).rejects.toMatchObject({
    code: "failed_precondition",
    fields: { listener: "grpc", address: "127.0.0.1:8075" },
  });
});

test("the search for a free port ends after 200 ports, and other errors end it at once", async () => {
  await expect(listenOnFree("grpc", wanted(8075), new Set(), inUse)).rejects.toMatchObject({ code: "failed_precondition" });
  await expect(listenOnFree("grpc", wanted(65_535), new Set(), inUse)).rejects.toMatchObject({ code: "failed_precondition" });
  await expect(listenOnFree("grpc", wanted(80), new Set(), () => Promise.reject(new Error("denied")))).rejects.toThrow("denied");
});

test("a listener uses the port of the last start, unless another one is configured or a peer is expected there", () => {
  const configured = { host: "127.0.0.1", port: 8075, explicit: false };
  expect(wantedAddress(configured, 9000, new Set())).toEqual(wanted(9000));
  expect(wantedAddress(configured, 9000, new Set([9000]))).toEqual(wanted(8075));
  expect(wantedAddress({ ...configured, explicit: true }, 9000, new Set())).toEqual(wanted(8075, true));
});

test("the port that is chosen for the node's name is free afterwards and can be listened on", async () => {
  const [host, port] = [await reserveHost(), 8075];
  const server = createServer().listen(port, host);
  servers.push(server);
  await new Promise((resolve) => server.once("listening", resolve));
  const settled = await findGrpcPort({ ...wanted(port), host }, new Set());
  expect(settled).toBeGreaterThan(port);
  expect(await findGrpcPort({ ...wanted(settled, true), host }, new Set())).toBe(settled);
});
