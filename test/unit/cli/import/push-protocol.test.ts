import { expect, test } from "vitest";
import { updateBatches } from "../../../../src/cli/repo/import/plan.ts";
import { parsePushReport, pushCommands } from "../../../../src/cli/repo/import/push-protocol.ts";

const zero = "0".repeat(40);
const one = "1".repeat(40);
const updates = ["refs/heads/a", "refs/heads/b"].map((ref) => ({ ref, oldOid: zero, newOid: one }));
const packet = (line: string) => `${(line.length + 4).toString(16).padStart(4, "0")}${line}`;
const report = (...lines: string[]) => Buffer.from(`${lines.map(packet).join("")}0000`, "latin1");

test("the commands of a push name old and new values, and the capabilities once", () => {
  const text = pushCommands(updates, "sha1").toString("latin1");
  expect(text).toBe(
    `${packet(`${zero} ${one} refs/heads/a\0 report-status object-format=sha1 agent=gitaly-import\n`)}${packet(`${zero} ${one} refs/heads/b\n`)}0000`,
  );
});

test("a report says which refs did not move and why; a refused pack is an error", () => {
  expect(parsePushReport(report("unpack ok\n", "ok refs/heads/a\n", "ng refs/heads/b too late\n"), updates)).toEqual(
    new Map([["refs/heads/b", "too late"]]),
  );
  const refused = report("unpack bad tree\n", "ng refs/heads/a unpacker error\n", "ng refs/heads/b unpacker error\n");
  expect(() => parsePushReport(refused, updates)).toThrow("the node rejects the objects: bad tree");
});

test("a ref that the report does not name has not moved, and a report that ends early is an error", () => {
  expect([...parsePushReport(report("unpack ok\n", "ok refs/heads/a\n"), updates).keys()]).toEqual(["refs/heads/b"]);
  for (const damaged of [Buffer.alloc(0), report("unpack ok\n").subarray(0, -4), report(), Buffer.from("zzzz")]) {
    expect(() => parsePushReport(damaged, updates)).toThrow(expect.objectContaining({ code: "protocol_error" }));
  }
});

test("many refs are pushed in portions below the limits of a node", () => {
  const many = Array.from({ length: 120_001 }, (_, at) => ({ ref: `refs/heads/${at}`, oldOid: zero, newOid: one }));
  const sizes = [...updateBatches(many)].map((portion) => portion.length);
  expect(Math.max(...sizes)).toBeLessThan(100_000);
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBe(120_001);
  const long = Array.from({ length: 10_000 }, (_, at) => ({ ref: `refs/heads/${at}${"x".repeat(4000)}`, oldOid: zero, newOid: one }));
  expect([...updateBatches(long)].length).toBeGreaterThan(4);
});

test("branches and tags are pushed before internal refs", () => {
  const names = ["refs/heads/a", "refs/keep-around/1", "refs/tags/v1"];
  const [batch] = updateBatches(names.map((ref) => ({ ref, oldOid: zero, newOid: one })));
  expect(batch?.map(({ ref }) => ref)).toEqual(["refs/heads/a", "refs/tags/v1", "refs/keep-around/1"]);
});
