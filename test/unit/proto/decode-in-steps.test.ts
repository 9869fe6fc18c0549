import fc from "fast-check";
import { expect, test } from "vitest";
import { runSteps } from "../../../src/base/index.ts";
import { messageCodec, requestReader } from "../../../src/proto/index.ts";

const many = <T>(count: number, make: (text: string) => T) => Array.from({ length: count }, (_, at) => make(String(at)));
const codec = messageCodec("gitaly.FindChangedPathsRequest");
const reader = requestReader("gitaly.DiffService", "FindChangedPaths");
const commitRequest = (parents: number) => ({ commitRequest: { commitRevision: "c", parentCommitRevisions: many(parents, String) } });

test("any concatenation of messages decodes as it does at once", () => {
  const size = fc.constantFrom(0, 1, 3000);
  const message = fc.oneof(
    size.map((count) => ({ commits: many(count, String) })),
    size.map((count) => ({ requests: [commitRequest(count), { treeRequest: { leftTreeRevision: "l" } }] })),
    size.map((count) => ({ requests: many(count, () => commitRequest(1)) })),
    size.map((count) => ({ repository: { relativePath: String(count), gitAlternateObjectDirectories: many(count, String) } })),
    size.map((count) => ({ diffFilters: many(4 * count, () => "DIFF_STATUS_ADDED"), findRenames: count > 0 })),
  );
  const unknownField = Buffer.from([0xf8, 0x07, 0x01]);
  fc.assert(
    fc.property(fc.array(fc.oneof(message.map(codec.encode), fc.constant(unknownField)), { maxLength: 5 }), (parts) => {
      const bytes = Buffer.concat(parts);
      expect(runSteps(reader.decode(bytes))).toEqual(codec.decode(bytes));
    }),
    { numRuns: 60 },
  );
});

test.each([
  ["a repeated field", { commits: many(100_000, String) }],
  ["a repeated field in a nested message", { requests: [commitRequest(100_000)] }],
  ["a repeated field in a singular message", { repository: { gitAlternateObjectDirectories: many(100_000, String) } }],
])("decoding pauses after every 8 KiB of %s", (_, message) => {
  const bytes = codec.encode(message);
  expect([...reader.decode(bytes)].length).toBeGreaterThanOrEqual(bytes.length / 8192);
});
