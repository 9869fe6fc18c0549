import { expect, test, vi } from "vitest";
import type { HostList } from "../../../../src/db/hosts/host-list.ts";
import { type Position, unknownPosition } from "../../../../src/db/position/position.ts";
import { Session } from "../../../../src/db/session.ts";
import { MemoryStickingStore } from "../../../../src/db/sticking/memory-sticking-store.ts";
import { defaultStickingOptions, Sticking } from "../../../../src/db/sticking/sticking.ts";
import { noMetrics, silentLogger } from "../../../../src/observability/index.ts";
import { deferred } from "../../../support/deferred.ts";
import { SimClock } from "../../../support/sim-clock.ts";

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
