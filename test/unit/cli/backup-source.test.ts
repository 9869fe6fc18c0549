import { expect, test } from "vitest";
import { CodedError, deferred, neverAborted } from "../../../src/base/index.ts";
import type { CliContext } from "../../../src/cli/context.ts";
import { Progress } from "../../../src/cli/progress.ts";
import { BackupSource } from "../../../src/cli/repo/backup-source.ts";
import { StandingClock } from "../../support/cli/fake-cli.ts";

test("the command replies in the order of the queries although it reads in parallel, and shows its progress", async () => {
  const clock = new StandingClock();
  const lines: string[] = [];
  const secondRead = deferred();
  const read = async (key: string) => {
    if (key === "slow") await secondRead.promise;
    else secondRead.resolve();
    clock.advance(5000);
    return { sizeBytes: 1000, data: Buffer.alloc(1000, key) };
  };
  const openStoreReader = async () => ({ read, [Symbol.asyncDispose]: async () => {} });
  const context = { io: { stderr: (line: string) => lines.push(line) }, deps: { clock, openStoreReader, hasPassword: () => false } };
  const cli = context as unknown as CliContext;
  await using source = await BackupSource.open("s3://backup", new Progress(cli), cli);

  async function* node(requests: AsyncIterable<{ reply?: { data?: unknown } }>) {
    for (const key of ["slow", "fast"]) yield { query: { read: { key, offset: "0", length: 1000 }, expectedBytes: "2000" } };
    const received: string[] = [];
    for await (const { reply } of requests) if (reply && received.push(String(reply.data).slice(0, 4)) === 2) break;
    yield { result: received };
  }

  expect(await source.serve(node, {}, neverAborted)).toEqual(["slow", "fast"]);
  expect(lines.at(-1)).toMatch(/^gitaly: [\d.]+ \w+ of [\d.]+ \w+ read from the backup\n$/);
});

test.each([
  ["not_built_yet", "the node's version lacks --from"],
  ["outcome_unknown", "it is safe to repeat the command"],
] as const)("an error %s says how to go on", async (code, remedy) => {
  const openStoreReader = async () => ({ [Symbol.asyncDispose]: async () => {} });
  const cli = { io: {}, deps: { clock: new StandingClock(), openStoreReader, hasPassword: () => false } } as unknown as CliContext;
  await using source = await BackupSource.open("s3://backup", new Progress(cli), cli);
  const failing = () => ({ [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(new CodedError(code, "it failed")) }) });
  await expect(source.serve(failing, {}, neverAborted)).rejects.toThrow(remedy);
});
