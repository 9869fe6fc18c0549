import { expect, test, vi } from "vitest";
import type { HostList } from "../../../../src/db/hosts/host-list.ts";
import { type Position, unknownPosition } from "../../../../src/db/position/position.ts";
import { Session } from "../../../../src/db/session.ts";
import { MemoryStickingStore } from "../../../../src/db/sticking/memory-sticking-store.ts";
import { defaultStickingOptions, Sticking } from "../../../../src/db/sticking/sticking.ts";
import { WriteBatch } from "../../../../src/db/sticking/write-positions.ts";
import { noMetrics, silentLogger } from "../../../../src/observability/index.ts";
import { deferred } from "../../../support/base/deferred.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

const sessionWith = (...keys: string[]) =>
  Object.assign(new Session({ keys, token: undefined, required: [] }), { unpublished: true, acknowledged: true });

test("a position that was requested before another session's write does not replace that session's announcement", async () => {
  const clock = new SimClock();
  const store = new MemoryStickingStore({}, { clock });
  const deps = { store, hosts: {} as HostList, discovers: true, clock, logger: silentLogger, metrics: noMetrics };
  const sticking = new Sticking("main", defaultStickingOptions, deps);
  const requested = deferred<Position>();
  vi.spyOn(sticking, "written").mockReturnValue(requested.promise);
  const publishing = sticking.publish(sessionWith("shared", "own"));
  await sticking.announce(sessionWith("shared"));
  const older = { systemId: "1", timeline: 1, lsn: 5n };
  requested.resolve(older);
  await publishing;
  expect(await store.read(["main/shared", "main/own"])).toEqual([unknownPosition, older]);
});

test("without the primary, a session's own position does not replace an announcement in a shared store", async () => {
  const clock = new SimClock();
  const shared = new MemoryStickingStore({}, { clock });
  const store = { read: shared.read.bind(shared), write: shared.write.bind(shared), release: shared.release.bind(shared) };
  const sticking = new Sticking("main", defaultStickingOptions, {
    store,
    hosts: {} as HostList,
    discovers: true,
    clock,
    logger: silentLogger,
    metrics: noMetrics,
  });
  vi.spyOn(sticking, "written").mockResolvedValue(unknownPosition);
  const session = Object.assign(sessionWith("key"), { lastWrite: new WriteBatch() });
  session.lastWrite.locate({ systemId: "1", timeline: 1, lsn: 5n });
  await sticking.announce(session);
  await sticking.publish(session);
  expect(await shared.read(["main/key"])).toEqual([unknownPosition]);
});
