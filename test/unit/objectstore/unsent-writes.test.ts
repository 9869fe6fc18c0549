import dns from "node:dns";
import { once } from "node:events";
import { type AddressInfo, createServer, type Server } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { afterEach, describe, expect, test, vi } from "vitest";
import { type Clock, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { createCertificate } from "../../support/network/certificates.ts";

const deps = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics };

/** Shortens the timeout of a connection. */
const hurried: Clock = Object.assign(Object.create(systemClock), {
  timer: (ms: number, fn: () => void) => systemClock.timer(ms === 10_000 ? 20 : ms, fn),
});

async function listen(server: Server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { host: `127.0.0.1:${(server.address() as AddressInfo).port}`, [Symbol.dispose]: () => void server.close() };
}

/** A server that waits for the client's first bytes, and ends the connection with `response`. */
const endingWith = (response: string) => createServer((socket) => socket.on("error", () => {}).once("data", () => socket.end(response)));

afterEach(() => void vi.restoreAllMocks());

describe.each([
  ["S3", (scheme: string, host: string) => `s3://key:secret@bucket?endpoint=${scheme}://${host}&forcePathStyle=true`],
  ["Google", (scheme: string, host: string) => `gs://bucket?anonymous=true&endpoint=${scheme}://${host}`],
  ["Azure", (scheme: string, host: string) => `azblob://account:a2V5@container?protocol=${scheme}&domain=${host}`],
])("a create-only write to %s", (_, urlOf) => {
  const create = async (scheme: string, host: string) => {
    await using store = await openObjectStore(urlOf(scheme, host), deps, { retryDelayMs: 1 });
    return await store.createIfAbsent("a", Buffer.from("x"), neverAborted);
  };
  const isRefused = (scheme: string, host: string) => expect(create(scheme, host)).rejects.toMatchObject({ code: "store_unavailable" });

  test("is refused if the port is closed", async () => {
    const server = await listen(createServer());
    server[Symbol.dispose]();
    await isRefused("http", server.host);
  });

  test.each(["ENOTFOUND", "EAI_AGAIN"])("is refused if DNS fails with %s", async (code) => {
    const lookup = vi.spyOn(dns, "lookup").mockImplementation(((host: string, _options: unknown, done: (error: Error) => void) => {
      setImmediate(done, Object.assign(new Error(`getaddrinfo ${code} ${host}`), { code, syscall: "getaddrinfo" }));
    }) as never);
    await isRefused("http", "localhost:9");
    expect(lookup).toHaveBeenCalled();
  });

  test.each([
    ["has no TLS", () => endingWith("HTTP/1.1 400 Bad Request\r\n\r\n")],
    ["closes the connection", () => endingWith("")],
    ["has no certificate", () => createTlsServer()],
    [
      "is not trusted",
      () => {
        const { certificate, key } = createCertificate();
        return createTlsServer({ cert: certificate, key });
      },
    ],
  ])("is refused if the TLS handshake fails because the server %s", async (_cause, makeServer) => {
    using server = await listen(makeServer());
    await isRefused("https", server.host);
  });

  test.each(["lookup", "handshake"])("is refused if the %s hangs", async (step) => {
    using server = await listen(createServer((socket) => void socket.on("error", () => {}).resume()));
    if (step === "lookup") vi.spyOn(dns, "lookup").mockImplementation((() => {}) as never);
    const url = step === "lookup" ? urlOf("http", "localhost:9") : urlOf("https", server.host);
    await using store = await openObjectStore(url, { ...deps, clock: hurried }, { maxAttempts: 1 });
    await expect(store.createIfAbsent("a", Buffer.from("x"), neverAborted)).rejects.toMatchObject({ fields: { answer: "ETIMEDOUT" } });
  });

  test("is unknown if the connection ends after the request", async () => {
    using server = await listen(endingWith(""));
    expect(await create("http", server.host)).toMatchObject({ outcome: "unknown" });
  });
});
