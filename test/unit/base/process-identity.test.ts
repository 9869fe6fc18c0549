import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { identifyProcess, isRunning } from "../../../src/base/index.ts";
import { until } from "../../support/base/until.ts";

afterEach(() => void vi.restoreAllMocks());

test.each([
  ["this user's process", undefined],
  ["another user's process", "EPERM"],
])("%s counts as the same process only if its start time is the same", (_whose, code) => {
  vi.spyOn(process, "kill").mockImplementation(() => {
    if (code !== undefined) throw Object.assign(new Error(code), { code });
    return true;
  });
  const self = identifyProcess(process.pid);
  expect(isRunning(self)).toBe(true);
  expect(isRunning({ ...self, startTime: "1" })).toBe(self.startTime === "");
});

test("a process that has ended does not count as running", () => {
  vi.spyOn(process, "kill").mockImplementation(() => {
    throw Object.assign(new Error("ESRCH"), { code: "ESRCH" });
  });
  expect(isRunning(identifyProcess(process.pid))).toBe(false);
});

test.skipIf(!existsSync("/proc/self/stat"))("a dead process whose parent has not noticed does not run", async () => {
  const parent = spawn("sh", ["-c", "sleep 0.1 & echo $!; exec sleep 10"], { stdio: ["ignore", "pipe", "ignore"] });
  const pid = Number(((await once(parent.stdout, "data")) as [Buffer])[0].toString());
  const identity = identifyProcess(pid);
  expect(isRunning(identity)).toBe(true);
  await until("the process is a zombie", () => /\) Z /.test(readFileSync(`/proc/${pid}/stat`, "latin1")));
  expect(isRunning(identity)).toBe(false);
  parent.kill();
});
