import { readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { CodedError } from "../../../../src/base/index.ts";
import { createMetrics, type LogFields, type Logger, silentLogger } from "../../../../src/observability/index.ts";
import { type AuditEvent, FileAuditLog } from "../../../../src/policy/audit/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

let dir: Awaited<ReturnType<typeof tempDir>>;
let file: string;
beforeEach(async () => {
  dir = await tempDir();
  file = join(dir.path, "audit.log");
});
afterEach(() => dir[Symbol.asyncDispose]());

function open(options: { readonly file?: string; readonly log?: boolean } = {}) {
  const clock = new SimClock();
  const metrics = createMetrics();
  const logged: [level: string, message: string, fields: LogFields | undefined][] = [];
  const logger: Logger = {
    ...silentLogger,
    info: (message, fields) => void logged.push(["info", message, fields]),
    error: (message, fields) => void logged.push(["error", message, fields]),
  };
  const log = new FileAuditLog({ file, log: false, node: "n1", secrets: ["the shared secret"], ...options }, { clock, metrics, logger });
  return { clock, log, logged, metrics };
}

const push = (user = "ada"): AuditEvent => ({
  access: "write",
  caller: { user, protocol: "http", address: "10.0.0.1", action: "git-receive-pack" },
  repository: { storageName: "default", relativePath: "a.git", id: "r1" },
});
const lines = (path = file) =>
  readFileSync(path, "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as Record<string, unknown>);

test("an event is a line that says who did what to which refs, in a file that only its owner can read", () => {
  const { log } = open();
  const refs = [
    { ref: "refs/heads/\xc3\xa9", old: "0", new: "1" },
    { ref: "refs/heads/b", old: "1", new: "2", reason: "stale info" },
  ];
  log.write({ ...push(), refs });
  expect(lines()).toEqual([
    {
      ...{ time: "2023-11-14T22:13:20.000Z", node: "n1", action: "git-receive-pack", access: "write", result: "ok" },
      ...{ user: "ada", protocol: "http", address: "10.0.0.1", storage: "default", repository: "a.git", repository_id: "r1" },
      refs: [{ ref: "refs/heads/é", old: "0", new: "1" }, refs[1]],
      refs_total: 2,
    },
  ]);
  expect(statSync(file).mode & 0o777).toBe(0o600);
});

test.each<[string, Partial<AuditEvent>, string]>([
  ["a read without permission", { access: "read", error: new CodedError("permission_denied", "no") }, "refused"],
  ["a write to a repository that is not there", { error: new CodedError("repository_not_found", "no") }, "refused"],
  ["a push whose refs were all refused", { refs: [{ ref: "a", old: "0", new: "1", reason: "no" }] }, "refused"],
  ["a write whose client left", { error: new CodedError("cancelled", "gone") }, "unknown"],
  ["a write that failed in an unexpected way", { error: new TypeError("x") }, "unknown"],
])("the result of %s is told apart", (_what, event, result) => {
  open().log.write({ ...push(), ...event });
  expect(lines()[0]?.["result"]).toBe(result);
});

test("a line is bounded, and a secret in the place of a user's name is masked", () => {
  const { log } = open();
  const refs = Array.from({ length: 5000 }, (_, i) => ({ ref: `refs/heads/${i}${"x".repeat(8000)}`, old: "0", new: "1" }));
  log.write({ ...push("the shared secret"), refs });
  log.write(push("gitaly-token-1.r.1.x.y"));
  expect(lines().map(({ user }) => user)).toEqual(["***", "***"]);
  expect(lines()[0]).toMatchObject({ refs: { length: 100 }, refs_total: 5000 });
  expect(statSync(file).size).toBeLessThan(100_000);
});

test("a file that was moved or removed is made anew, at once after a signal and else within a second", async () => {
  const { log, clock } = open();
  log.write(push("one"));
  renameSync(file, `${file}.1`);
  log.write(push("two"));
  log.reopen();
  log.write(push("three"));
  rmSync(file);
  await clock.advance(1000);
  log.write(push("four"));
  expect([lines(`${file}.1`), lines()].map((found) => found.map(({ user }) => user))).toEqual([["one", "two"], ["four"]]);
});

test("a line that a full disk or a killed node has cut off does not spoil the next one", () => {
  writeFileSync(file, '{"time":"2026');
  const { log } = open();
  log.write(push("one"));
  writeFileSync(file, '{"time":"2026', { flag: "a" });
  log.reopen();
  log.write(push("two"));
  const whole = readFileSync(file, "utf8")
    .split("\n")
    .filter((line) => line.endsWith("}"));
  expect(whole.map((line) => (JSON.parse(line) as Record<string, unknown>)["user"])).toEqual(["one", "two"]);
});

test("a file that cannot be opened ends the start, and lines that cannot be written later go to the node's log", async () => {
  writeFileSync(join(dir.path, "plain"), "");
  expect(() => open({ file: join(dir.path, "plain", "audit.log") })).toThrow(expect.objectContaining({ code: "bad_config" }));
  const { log, logged, metrics } = open({ file: "/dev/full" });
  log.write(push());
  expect(logged).toEqual([
    [
      "error",
      "the audit log cannot be written",
      { error: expect.objectContaining({ code: "ENOSPC" }), audit: expect.objectContaining({ user: "ada" }) },
    ],
  ]);
  expect(await metrics.expose()).toContain("gitaly_cluster_audit_failures_total 1");
});

test("the node's log has the lines if the operator wants them there", () => {
  const { log, logged } = open({ log: true });
  log.write(push());
  expect(logged).toEqual([["info", "audit", { audit: lines()[0] }]]);
});
