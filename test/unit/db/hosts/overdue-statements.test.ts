import { expect, test } from "vitest";
import { OverdueStatements } from "../../../../src/db/hosts/overdue-statements.ts";
import type { Statement } from "../../../../src/db/hosts/statement.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

test("a statement that starts while the timer of another runs is overdue at its own limit", async () => {
  const clock = new SimClock();
  const running = new Set<Statement>();
  const agesMs: number[] = [];
  const end = (statement: Statement) => {
    agesMs.push(clock.monotonic() - statement.startedMs);
    running.delete(statement);
  };
  using overdue = new OverdueStatements(running, 1000, end, clock);
  for (let i = 0; i < 2; i++) {
    running.add({ startedMs: clock.monotonic() } as Statement);
    overdue.watch();
    await clock.advance(400);
  }
  await clock.advance(5000);
  expect(agesMs).toEqual([1000, 1000]);
  expect(clock.pending).toBe(0);
});
