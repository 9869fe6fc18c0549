import { expect, test } from "vitest";
import { silentLogger } from "../../../src/observability/index.ts";
import { loggingExporter } from "../../../src/observability/logging-exporter.ts";

test("a receiver that takes no traces is logged once, and once more when it takes them again", () => {
  let fails = true;
  const lines: string[] = [];
  const log = (message: string) => void lines.push(message);
  const exporter = loggingExporter({ export: (_spans, done) => done({ code: fails ? 1 : 0 }), shutdown: async () => {} }, "http://traces", {
    ...silentLogger,
    warn: log,
    info: log,
  });
  const results: number[] = [];
  const send = () => exporter.export([], ({ code }) => void results.push(code));
  send();
  send();
  expect(lines).toEqual(["traces are lost: the collector does not accept them"]);
  fails = false;
  send();
  send();
  expect(lines).toHaveLength(2);
  expect(results).toEqual([0, 0, 0, 0]);
});
