import type { ServerHttp2Stream } from "node:http2";
import { PassThrough, Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { CodedError, MemoryBudget, neverAborted, runSteps, systemClock } from "../../src/base/index.ts";
import { openRequest } from "../../src/git/fetch/clone-request.ts";
import { readFetchRequest } from "../../src/git/fetch/fetch-request.ts";
import { Negotiation, RequestSplitter, readArchiveRequest } from "../../src/git/index.ts";
import { encodePkt } from "../../src/git/protocol/pkt-line.ts";
import { RequestStream, UnaryRequest } from "../../src/grpc/server/requests.ts";
import { frameOf } from "../../src/grpc/server/wire/message-reader.ts";
import { readTreePageToken, writeTreePageToken } from "../../src/grpc/services/commit/get-tree-entries.ts";
import { pageTokenName } from "../../src/grpc/services/ref/ref-page.ts";
import { requestReader, serviceDefinitions } from "../../src/proto/index.ts";
import { simRandom } from "../support/base/sim-random.ts";
import { ByteMutator } from "../support/project/byte-mutator.ts";
import { sized, testSeed } from "../support/project/soak.ts";

const runs = { seed: testSeed(), numRuns: sized({ ci: 200, soak: 20_000 }) };
vi.setConfig({ testTimeout: sized({ ci: 60_000, soak: 900_000 }) });
const oid = "1".repeat(40);
const cuts = fc.array(fc.integer({ min: 1, max: 40 }), { maxLength: 20 });

function cut(bytes: Buffer, sizes: readonly number[]): Buffer[] {
  let at = 0;
  const pieces = [...sizes, bytes.length].map((size) => {
    at += size;
    return bytes.subarray(at - size, at);
  });
  return pieces.filter(({ length }) => length > 0);
}

/** One of `valid`, mostly with a few changes. */
function mutated(valid: readonly Buffer[], dictionary: readonly Buffer[] = []): fc.Arbitrary<Buffer> {
  const one = fc.constantFrom(...valid);
  return fc.tuple(one, one, fc.noBias(fc.nat())).map(([base, other, seed]) => {
    return seed % 8 === 0 ? base : new ByteMutator({ dictionary, maxBytes: 4096 }, simRandom(seed)).mutate(base, other);
  });
}

/** The code of an error that a client can cause. Any other error is thrown again. */
function codeOf(error: unknown): string {
  if (!CodedError.is(error) || !["protocol_error", "limit_exceeded", "invalid_argument"].includes(error.code)) throw error;
  return error.code;
}

const method = serviceDefinitions["gitaly.RefService"]?.["UpdateReferences"];
if (!method) throw new Error("no such method");
const format = { ...requestReader("gitaly.RefService", "UpdateReferences"), encoding: "gzip", maxBytes: 2000 };
const update = { reference: Buffer.from("refs/heads/main"), newObjectId: Buffer.from(oid) };
const messages = [
  {},
  { repository: { relativePath: "a.git", gitAlternateObjectDirectories: ["a", "b"] } },
  { updates: Array(12).fill(update) },
].map((message) => method.requestSerialize(message));
const compressed = (message: Buffer) => Buffer.concat([Buffer.of(1), frameOf(gzipSync(message)).subarray(1)]);
const frames = [...messages.map(frameOf), ...messages.map(compressed), compressed(Buffer.alloc(2001))];
const calls = fc.array(mutated(frames), { maxLength: 3 }).map((parts) => Buffer.concat(parts));

/** Delivers one piece at a time. */
function streamOf(pieces: readonly Buffer[]): ServerHttp2Stream {
  return Readable.from(pieces).pipe(new PassThrough({ objectMode: true })) as unknown as ServerHttp2Stream;
}

async function readStream(pieces: readonly Buffer[]): Promise<unknown[]> {
  const deps = { firstMessageMs: 600_000, clock: systemClock, memory: new MemoryBudget() };
  using requests = new RequestStream(streamOf(pieces), format, deps, neverAborted);
  const read: unknown[] = [];
  try {
    for await (const message of requests.all()) read.push(message);
  } catch (error) {
    read.push(codeOf(error));
  }
  return read;
}

test("any bytes of a gRPC stream are messages or a documented error, wherever they are cut", async () => {
  await fc.assert(
    fc.asyncProperty(calls, cuts, async (bytes, sizes) => {
      expect(await readStream(cut(bytes, sizes))).toEqual(await readStream(cut(bytes, [])));
    }),
    runs,
  );
});

test("a unary gRPC call takes exactly the bytes that are one message of a stream", async () => {
  await fc.assert(
    fc.asyncProperty(calls, cuts, async (bytes, sizes) => {
      const ready = new Promise<UnaryRequest>((resolve) => {
        const request: UnaryRequest = new UnaryRequest(streamOf(cut(bytes, sizes)), format, new MemoryBudget(), () => resolve(request));
      });
      using request = await ready;
      const taken = await Promise.resolve()
        .then(() => request.first())
        .catch(codeOf);
      const [first, ...more] = await readStream(cut(bytes, []));
      expect(taken).toEqual(typeof first === "object" && more.length === 0 ? first : expect.any(String));
    }),
    runs,
  );
});

test("no message decodes to more items than were counted", () => {
  fc.assert(
    fc.property(mutated(messages), (bytes) => {
      let counted: number;
      let message: { updates: unknown[]; repository: { gitAlternateObjectDirectories: unknown[] } | null };
      try {
        counted = runSteps(format.countFields(bytes, Number.POSITIVE_INFINITY));
        message = method.requestDeserialize(bytes);
      } catch {
        return fc.pre(false);
      }
      expect(message.updates.length + (message.repository?.gitAlternateObjectDirectories.length ?? 0)).toBeLessThanOrEqual(counted);
    }),
    runs,
  );
});

const packets = (...lines: string[]) =>
  Buffer.concat(lines.map((line) => (/^000\d$/.test(line) ? Buffer.from(line) : encodePkt(`${line}\n`))));
const gitRequests = mutated(
  [
    packets("command=fetch", "agent=git/2", "0001", "thin-pack", `want ${oid}`, `have ${oid}`, "deepen 1", "done", "0000"),
    packets("command=fetch", "0001", "packfile-uris https,http", `want ${oid}`, "done", "0000"),
    packets("command=ls-refs", "0001", "ref-prefix refs/", "0000", "command=fetch", "0000", "0000"),
    packets(`want ${oid} side-band-64k`, `shallow ${oid}`, "filter blob:none", "0000", "done"),
    packets("argument --format", "argument zip", "argument main", "0000"),
  ],
  [packets("0000"), packets("0001"), packets("0002"), packets("done"), Buffer.from("fff0"), Buffer.from("0004")],
);

test("readers that look into a fetch request pass on its bytes unchanged", async () => {
  await fc.assert(
    fc.asyncProperty(gitRequests, cuts, async (bytes, sizes) => {
      const source = () => Readable.from(cut(bytes, sizes));
      const request = await readFetchRequest(source(), neverAborted);
      expect(await buffer(request.body)).toEqual(bytes);
      expect(request.command?.digest).toBe((await readFetchRequest(Readable.from([bytes]), neverAborted)).command?.digest);
      const negotiation = new Negotiation();
      expect(await buffer(negotiation.observe(source()))).toEqual(bytes);
      expect(negotiation.statistics.payloadBytes).toBeLessThanOrEqual(bytes.length);
    }),
    runs,
  );
});

test("requests on one connection, clones and archives are read or rejected the same way, wherever they are cut", async () => {
  const readers: ((source: Readable) => Promise<unknown>)[] = [
    (source) => readArchiveRequest(source, neverAborted),
    async (source) => {
      using request = await openRequest(source, "sha1", neverAborted);
      return [request.clone, await buffer(request.body)];
    },
    async (source) => {
      const splitter = new RequestSplitter(source);
      const requests: Buffer[] = [];
      for (let request = await splitter.next(); request; request = await splitter.next()) requests.push(await buffer(request));
      return requests;
    },
  ];
  await fc.assert(
    fc.asyncProperty(gitRequests, cuts, async (bytes, sizes) => {
      for (const read of readers) {
        expect(await read(Readable.from(cut(bytes, sizes))).catch(codeOf)).toEqual(await read(Readable.from([bytes])).catch(codeOf));
      }
    }),
    runs,
  );
});

test("any page token is read, and any path survives as one", () => {
  const field = fc.constantFrom("ref_name", "file_name", "tree_oid", "path_hex", "__proto__", "toString");
  const value = fc.oneof(fc.jsonValue({ maxDepth: 2 }), fc.constantFrom(oid, ":", ":6", "\ud800", { toString: 1 }));
  const json = fc.oneof(fc.dictionary(field, value), value).map((fields) => Buffer.from(JSON.stringify(fields)).toString("base64"));
  const path = fc.uint8Array().map((bytes) => Buffer.from(bytes).toString("latin1"));
  fc.assert(
    fc.property(fc.oneof(json, fc.string({ unit: "binary" })), path, (token, name) => {
      expect(Buffer.from(pageTokenName(token), "latin1").toString("latin1")).toBe(pageTokenName(token));
      expect(readTreePageToken(token).treeOid ?? oid).toMatch(/^[0-9a-f]{40,64}$/);
      expect(readTreePageToken(writeTreePageToken(name, oid))).toEqual({ after: { path: name }, treeOid: oid });
    }),
    runs,
  );
});

test("a page token that is too long is rejected before it is parsed", () => {
  const token = Buffer.from(`[${"{},".repeat(200_000)}{}]`).toString("base64");
  for (const read of [pageTokenName, readTreePageToken]) expect(() => read(token)).toThrow(/may have at most \d+ characters/);
});

test("the flush packet that ends a connection is no request, even if it arrives in pieces", async () => {
  expect(await new RequestSplitter(Readable.from(cut(Buffer.from("0000"), [1, 2]))).next()).toBeUndefined();
});
