import { expect, test, vi } from "vitest";
import { abortable } from "../../../src/base/index.ts";
import type { CliDeps } from "../../../src/cli/context.ts";
import { runFakeCli, StandingClock } from "../../support/cli/fake-cli.ts";

const counts = { folders: 4, foldersDone: 1, copied: 7, copiedBytes: 2048, deleted: 2, damaged: 0 };

test("takes paths and URLs, shows progress and prints what it changed", async () => {
  let nowMs = 0;
  const clock = Object.assign(new StandingClock(), { monotonic: () => nowMs });
  const urls: string[] = [];
  const copyStore: CliDeps["copyStore"] = async ({ from, to, onProgress }) => {
    urls.push(from, to);
    nowMs += 5000;
    onProgress(counts);
    return counts;
  };
  expect(await runFakeCli("store copy ./objects s3://bucket/a", { deps: { clock, copyStore } })).toEqual({
    code: 0,
    stderr: "gitaly: 1 of 4 repositories and pools, 7 objects copied (2.0 KiB)\n",
    stdout: "done\n\nobjects copied         7 (2.0 KiB)\nobjects deleted        2\ndamaged in the source  0\n",
  });
  expect(urls).toEqual(["file:///home/u/objects", "s3://bucket/a"]);
});

test("names damaged objects and exits with 1", async () => {
  const copyStore: CliDeps["copyStore"] = async ({ onDamaged }) => {
    onDamaged("pools/a", "it is lost");
    return { ...counts, damaged: 1 };
  };
  const { code, stdout, stderr } = await runFakeCli("store copy /a /b --json", { deps: { copyStore } });
  expect([code, stderr]).toEqual([1, "gitaly: pools/a in the source: it is lost\n"]);
  expect(JSON.parse(stdout)).toEqual({ complete: true, copied: 7, copied_bytes: 2048, deleted: 2, damaged: 1 });
});

test("an interrupted copy says so and exits with 1", async () => {
  let interrupt = () => {};
  const copyStore: CliDeps["copyStore"] = (_, signal) => {
    interrupt();
    return abortable(new Promise(() => {}), signal);
  };
  const onStart = (signal: () => void) => {
    interrupt = signal;
  };
  const { code, stdout } = await runFakeCli("store copy /a /b", { deps: { copyStore }, onStart });
  expect([code, stdout.split("\n")[0]]).toEqual([1, "interrupted; run it again to resume"]);
});

test("takes a URL with credentials only from the environment", async () => {
  const secret = "s3://key:hunter2@bucket/a";
  for (const [from, to, message] of [
    [secret, "/b", "FROM: a URL with a password"],
    ["/a", "azblob://container/a?sv=1&sig=hunter2", "TO: a URL with a password"],
    ["/a", "env:UNSET", "the variable UNSET is not set"],
  ] as const) {
    const { code, stderr } = await runFakeCli(["store", "copy", from, to]);
    expect([code, stderr.includes("hunter2"), stderr]).toEqual([2, false, expect.stringContaining(message)]);
  }
  const copyStore = vi.fn(async (_options: object) => counts);
  await runFakeCli("store copy env:A /b", { env: { A: secret }, deps: { copyStore } });
  expect(copyStore.mock.calls).toMatchObject([[{ from: secret }, expect.anything()]]);
});
