import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { readFetchRequest } from "../../../../src/git/fetch/fetch-request.ts";
import { encodePkt } from "../../../../src/git/protocol/pkt-line.ts";
import { readAll } from "../../../support/base/read-all.ts";

const want = `want ${"1".repeat(40)}`;
const have = `have ${"2".repeat(40)}`;

/** `|` stands for the delimiter, `.` for the flush. */
function request(...lines: string[]): Buffer {
  const special: Record<string, string> = { "|": "0001", ".": "0000" };
  return Buffer.concat(lines.map((line) => Buffer.from(special[line] ?? encodePkt(`${line}\n`))));
}

async function* inChunks(bytes: Uint8Array, sizeBytes = bytes.length): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += sizeBytes) yield bytes.subarray(at, at + sizeBytes);
}

const read = (bytes: Uint8Array, sizeBytes?: number) => readFetchRequest(inChunks(bytes, sizeBytes), neverAborted);
const commandOf = async (...lines: string[]) => (await read(request("command=fetch", ...lines, "."))).command;

test("equal commands of different clients have one digest, and every other difference shows", async () => {
  const digests = [
    await commandOf("agent=git/2.39", "|", want, "done"),
    await commandOf("agent=git/2.50", "session-id=7", "|", want, "done"),
    await commandOf("|", want, "deepen 1", "done"),
    await commandOf("|", want, "deepen 2", "done"),
    await commandOf("|", want, "filter blob:none", "done"),
    await commandOf("|", want, have, "done"),
    await commandOf("|", want),
    await commandOf("|", want, "no-progress", "done"),
  ].map((command) => command?.digest);
  expect(digests).not.toContain(undefined);
  expect(digests[0]).toBe(digests[1]);
  expect(new Set(digests).size).toBe(digests.length - 1);
});

test.each([
  [[want, "done"], "none", true],
  [[want, "include-tag", have], "tags", false],
  [[want, "include-tag", "deepen-not refs/tags/v1"], "all", true],
  [[want, "deepen 1", "deepen-relative"], "all", true],
  [["deepen-not refs/tags/v1", "include-tag", want], "all", true],
  [[want, "filter sparse:oid=main:paths"], "all", true],
] as const)("a command with %j depends on these refs: %s", async (lines, refs, isClone) => {
  expect(await commandOf("|", ...lines)).toMatchObject({ refs, isClone });
});

test.each([
  ["another command", request("command=object-info", "|", "size", ".")],
  ["an unknown line", request("command=fetch", "|", want, "want-ref refs/heads/main", ".")],
  ["a bad object id", request("command=fetch", "|", "want 123", ".")],
  ["a missing end", request("command=fetch", "|", want)],
  ["a bad length", Buffer.concat([request("command=fetch"), Buffer.from("zzzz")])],
  ["more than a mebibyte", request("command=fetch", "|", ...Array.from({ length: 25_000 }, () => want), ".")],
  ["nothing", Buffer.alloc(0)],
])("a request with %s has no command, and its body is whole", async (_, bytes) => {
  for (const sizeBytes of [7000, 1 << 30]) {
    const { command, body } = await read(bytes, sizeBytes);
    expect(command).toBeUndefined();
    expect(Buffer.concat(await readAll(body)).equals(bytes)).toBe(true);
  }
});

test("the bytes of a command are those that the client sent, and the body has them too", async () => {
  const bytes = request("command=fetch", "agent=x", "|", want, "done", ".");
  const { command, body } = await read(bytes, 3);
  expect(Buffer.from(command?.bytes ?? []).equals(bytes)).toBe(true);
  expect(Buffer.concat(await readAll(body)).equals(bytes)).toBe(true);
});

test("a request that breaks off is an error, and no shorter request", async () => {
  const source = async function* () {
    yield request("command=fetch");
    throw new Error("connection lost");
  };
  await expect(readFetchRequest(source(), neverAborted)).rejects.toThrow("connection lost");
});
