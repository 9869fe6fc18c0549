import { expect, test } from "vitest";
import { loadWarning } from "../../bench/machine-load.ts";

test("a benchmark warns only above a load average of 2", () => {
  expect(loadWarning(2, "before")).toBeUndefined();
  expect(loadWarning(2.01, "before")).toMatch(/^warning: the load average before the run is 2.01\./);
  expect(loadWarning(12, "after")).toMatch(/^warning: the load average after the run is 12.00, its own share included\./);
});
