import { Readable } from "node:stream";
import fc from "fast-check";
import { expect, test } from "vitest";
import { CodedError, MemoryBudget } from "../../../../src/base/index.ts";
import { openBundle } from "../../../../src/git/push/bundle.ts";

const runs = { numRuns: 1000, interruptAfterTimeLimit: 10_000 };
const oid = "1".repeat(40);
const header = `# v3 git bundle\n@object-format=sha1\n-${"2".repeat(40)} Older commit\n${oid} HEAD\n${oid} refs/heads/a b\n\n`;

async function open(chunks: readonly Uint8Array[]) {
  const { pack, ...found } = await openBundle(
    (async function* () {
      yield* chunks;
    })(),
  );
  const rest: Uint8Array[] = [];
  for await (const chunk of pack) rest.push(chunk);
  return { ...found, pack: Buffer.concat(rest).toString("latin1") };
}

test("a bundle says the same wherever its bytes are cut", async () => {
  const bytes = Buffer.from(`${header}PACK\n\nrest`);
  const refs = new Map([
    ["HEAD", oid],
    ["refs/heads/a b", oid],
  ]);
  const expected = { objectFormat: "sha1", prerequisites: ["2".repeat(40)], refs, pack: "PACK\n\nrest" };
  await fc.assert(
    fc.asyncProperty(fc.array(fc.nat(bytes.length), { maxLength: 5 }), async (cuts) => {
      const places = [0, ...cuts.sort((a, b) => a - b), bytes.length];
      const chunks = places.slice(1).map((end, at) => bytes.subarray(places[at], end));
      expect(await open(chunks)).toEqual(expected);
    }),
    runs,
  );
});

test("a bundle deletes no refs", async () => {
  const zero = "0".repeat(40);
  await expect(open([Buffer.from(`# v2 git bundle\n${oid} refs/heads/a\n${zero} refs/heads/main\n\nPACK`)])).rejects.toThrow(
    "its header has an unknown line",
  );
});

test("any bytes are a bundle or are refused", async () => {
  const piece = fc.constantFrom("# v2 git bundle\n", "@", "-", oid, " refs/heads/x", "\n", "\n\n", "object-format=sha256", "\0");
  await fc.assert(
    fc.asyncProperty(fc.array(piece, { maxLength: 12 }), async (parts) => {
      try {
        for (const [name, value] of (await open(parts.map((part) => Buffer.from(part)))).refs)
          expect([name !== "", value]).toEqual([true, oid]);
      } catch (error) {
        expect(CodedError.is(error, "invalid_argument")).toBe(true);
      }
    }),
    runs,
  );
});

test("a header is charged to the memory budget, and the pack is not", async () => {
  const budget = new MemoryBudget();
  using memory = budget.reserve();
  const refs = `${oid} refs/heads/a\n`.repeat(10_000);
  const chunks = [`# v2 git bundle\n${refs}`, "\n", "P".repeat(100 * refs.length)].map((text) => Buffer.from(text));
  for await (const _chunk of (await openBundle(Readable.from(chunks), memory)).pack);
  expect(budget.usedBytes).toBeGreaterThan(refs.length);
  expect(budget.usedBytes).toBeLessThan(20 * refs.length);
});

test("a header is rejected at its first bad line, or as soon as its refs cannot fit into the budget", async () => {
  async function* endless(line: string) {
    yield Buffer.from("# v2 git bundle\n");
    for (;;) yield Buffer.from(line.repeat(1000));
  }
  await expect(openBundle(endless("a\n"))).rejects.toThrow("unknown line");
  const tooLarge = { code: "limit_exceeded", retryAfterMs: undefined };
  await expect(openBundle(endless(`${oid} refs/heads/a\n`), new MemoryBudget(1e6).reserve())).rejects.toMatchObject(tooLarge);
});
