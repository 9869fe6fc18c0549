import { expect, test } from "vitest";
import { silentLogger } from "../../../../src/observability/index.ts";
import { SupervisedProcess } from "../../../../src/server/processes/supervised-process.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { simRandom } from "../../../support/base/sim-random.ts";
import { ScriptedProcess } from "../../../support/server/scripted-process.ts";

function setUp() {
  const clock = new SimClock();
  const started: ScriptedProcess[] = [];
  const kept = new SupervisedProcess(
    { number: 2, drainTimeoutMs: 60_000 },
    {
      clock,
      random: simRandom(1),
      logger: silentLogger,
      start: () => {
        const process = new ScriptedProcess();
        started.push(process);
        return process;
      },
    },
  );
  const last = () => started.at(-1) as ScriptedProcess;
  return { clock, started, kept, last };
}

/** Ends the present process and returns how long the next one takes to start. */
async function pauseAfterEnd({ clock, started, last }: ReturnType<typeof setUp>): Promise<number> {
  const [count, fromMs] = [started.length, clock.monotonic()];
  last().end("exit code 1");
  while (started.length === count) await clock.advance(10);
  return clock.monotonic() - fromMs;
}

test("a process that ends is started again, after pauses that grow up to half a minute", async () => {
  const scene = setUp();
  const pauses: number[] = [];
  for (let i = 0; i < 10; i++) pauses.push(await pauseAfterEnd(scene));
  expect(pauses[0]).toBeLessThanOrEqual(510);
  expect(pauses[3]).toBeGreaterThan(1900);
  expect(pauses.at(-1)).toBeGreaterThan(14_900);
  expect(Math.max(...pauses)).toBeLessThanOrEqual(30_010);
  await scene.kept.destroy();
});

test("a process that cannot be started is tried again", async () => {
  const clock = new SimClock();
  let tries = 0;
  const start = () => {
    if (++tries < 3) throw Object.assign(new Error("spawn"), { code: "ENOMEM" });
    return new ScriptedProcess();
  };
  const kept = new SupervisedProcess({ number: 2, drainTimeoutMs: 1000 }, { clock, random: simRandom(1), logger: silentLogger, start });
  await clock.advance(1);
  expect(kept.waitingFor).toBe("process 2, which has ended: it does not start: ENOMEM");
  while (tries < 3) await clock.advance(100);
  await kept.destroy();
});

test("after a minute without an end the pauses begin anew", async () => {
  const scene = setUp();
  for (let i = 0; i < 6; i++) await pauseAfterEnd(scene);
  await scene.clock.advance(60_000);
  expect(await pauseAfterEnd(scene)).toBeLessThanOrEqual(510);
  await scene.kept.destroy();
});

test("it has addresses while the node can serve, and else says what it waits for", async () => {
  const scene = setUp();
  const { kept, clock, last } = scene;
  expect([kept.addresses, kept.waitingFor]).toEqual([undefined, "process 2"]);
  last().becomeReady("b");
  await kept.ready;
  expect([kept.addresses?.node, kept.waitingFor]).toEqual(["b", ""]);
  last().end("killed by SIGKILL");
  await clock.advance(0);
  expect([kept.addresses, kept.waitingFor]).toEqual([undefined, "process 2, which has ended: killed by SIGKILL"]);
  await kept.destroy();
});

test("a drain waits for the process, and starts no other one", async () => {
  const { kept, clock, started, last } = setUp();
  const drained = kept.drain();
  await clock.advance(59_000);
  expect(last().orders).toEqual(["drain"]);
  last().end("exit code 0");
  await drained;
  await clock.advance(60_000);
  expect([last().orders, started.length, clock.pending]).toEqual([["drain"], 1, 0]);
});

test("a process that does not finish its drain in time is ended", async () => {
  const { kept, clock, last } = setUp();
  await clock.until(kept.drain());
  expect([last().orders, clock.monotonic()]).toEqual([["drain", "destroy"], 60_000]);
});

test("a drain during a pause ends at once", async () => {
  const { kept, clock, started, last } = setUp();
  last().end("exit code 1");
  await clock.advance(1);
  await kept.drain();
  expect([started.length, clock.pending]).toEqual([1, 0]);
});
