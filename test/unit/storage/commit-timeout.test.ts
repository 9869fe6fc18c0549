import { expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import { withCommitTimeout } from "../../../src/storage/commit/commit-timeout.ts";
import { SimClock } from "../../support/base/sim-clock.ts";

/** Runs work that waits until it is aborted, then calls `afterwards`, then fails with the reason. */
async function failureOf(caller: AbortController, clock: SimClock, afterwards: () => void): Promise<unknown> {
  const work = async (signal: AbortSignal) => {
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
    afterwards();
    throw signal.reason;
  };
  return await withCommitTimeout({ clock, path: "a", timeoutMs: 1000 }, caller.signal, work).catch((error: unknown) => error);
}

test("a commit that takes too long names the store, also if its caller gives up a moment later", async () => {
  const clock = new SimClock();
  const caller = new AbortController();
  const failure = failureOf(caller, clock, () => caller.abort(new Error("later")));
  await clock.advance(1000);
  expect(await failure).toMatchObject({ code: "store_unavailable" });
});

test("a commit whose caller gives up fails with the caller's reason", async () => {
  const caller = new AbortController();
  const failure = failureOf(caller, new SimClock(), () => {});
  const reason = new CodedError("deadline_exceeded", "the caller's deadline passed");
  caller.abort(reason);
  expect(await failure).toBe(reason);
});
