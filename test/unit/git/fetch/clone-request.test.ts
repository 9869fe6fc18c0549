import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { openRequest } from "../../../../src/git/fetch/clone-request.ts";
import { encodePkt } from "../../../../src/git/protocol/pkt-line.ts";
import { readAll } from "../../../support/base/read-all.ts";

const [one, two] = ["1".repeat(40), "2".repeat(40)];
const start = ["command=fetch", "agent=git/2.39.5", "object-format=sha1", "|"];
const offer = "packfile-uris https,http";

/** `|` stands for the delimiter. */
const encoded = (lines: readonly string[]) =>
  Buffer.concat([...lines.map((line) => (line === "|" ? Buffer.from("0001") : encodePkt(line))), Buffer.from("0000")]);

async function* inPieces(bytes: Uint8Array, pieceBytes: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += pieceBytes) yield bytes.subarray(at, at + pieceBytes);
}

async function read(lines: readonly string[], pieceBytes = 1 << 20) {
  using request = await openRequest(inPieces(encoded(lines), pieceBytes), "sha1", neverAborted);
  return { clone: request.clone, body: Buffer.concat(await readAll(request.body)) };
}

test.each([1, 7, 1 << 20])("a clone that can download packs is recognised, in pieces of %d bytes", async (pieceBytes) => {
  const lines = [...start, "thin-pack", "no-progress", "include-tag", "ofs-delta", offer, `want ${one}\n`, `want ${two}\n`, "done\n"];
  const { clone, body } = await read(lines, pieceBytes);
  expect(clone).toEqual({ wants: new Set([one, two]), protocols: new Set(["https", "http"]) });
  expect(body.equals(encoded(lines.filter((line) => line !== offer)))).toBe(true);
});

test("a client that names protocols without end does not fill the memory", async () => {
  let sentBytes = 0;
  async function* endless(): AsyncGenerator<Uint8Array> {
    yield encodePkt("command=fetch");
    for (let i = 0; sentBytes < 64 * 1024 * 1024; i++) {
      const bytes = encodePkt(`packfile-uris ${i}${"x".repeat(60_000)}`);
      sentBytes += bytes.length;
      yield bytes;
    }
  }
  using request = await openRequest(endless(), "sha1", neverAborted);
  expect(request.clone).toBeUndefined();
  expect(sentBytes).toBeLessThan(17 * 1024 * 1024);
});

test.each([
  ["that has objects", [`have ${two}`]],
  ["of a limited depth", ["deepen 1"]],
  ["since a date", ["deepen-since 1700000000"]],
  ["into a shallow clone", [`shallow ${two}`]],
  ["with a filter", ["filter blob:none"]],
  ["of a name", ["want-ref refs/heads/main"]],
  ["with an id of another length", [`want ${one}${one.slice(0, 24)}`]],
  ["with something unknown", ["sideband-all"]],
])("a fetch %s is left to git, without the protocols", async (_, more) => {
  const lines = [...start, offer, ...more, `want ${one}`, "done"];
  const { clone, body } = await read(lines);
  expect(clone).toBeUndefined();
  expect(body.equals(encoded(lines.filter((line) => line !== offer)))).toBe(true);
});

test.each([
  ["does not end the negotiation", [...start, offer, `want ${one}`]],
  ["cannot download", [...start, `want ${one}`, "done"]],
  ["wants nothing", [...start, offer, "done"]],
  ["expects another object format", ["command=fetch", "object-format=sha256", "|", offer, `want ${one}`, "done"]],
  ["is no fetch", ["command=ls-refs", "|", "peel"]],
])("a request that %s is left to git", async (_, lines) => {
  const { clone, body } = await read(lines);
  expect(clone).toBeUndefined();
  expect(body.equals(encoded(lines.filter((line) => line !== offer)))).toBe(true);
});

test("a request of another command, or none, is passed on as it is", async () => {
  for (const bytes of [Buffer.alloc(0), Buffer.concat([encodePkt("command=ls-refs"), Buffer.from("not a packet")])]) {
    using request = await openRequest(inPieces(bytes, 5), "sha1", neverAborted);
    expect(request.clone).toBeUndefined();
    expect(Buffer.concat(await readAll(request.body)).equals(bytes)).toBe(true);
  }
});

test("a request that is too long to be held is passed on while it arrives", async () => {
  const wants = Array.from({ length: 350_000 }, (_, i) => `want ${i.toString(16).padStart(40, "0")}`);
  const { clone, body } = await read([...start, offer, ...wants, "done"]);
  expect(clone).toBeUndefined();
  expect(body.equals(encoded([...start, ...wants, "done"]))).toBe(true);
});
