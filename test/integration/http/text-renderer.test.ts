import { expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { TextRenderer } from "../../../src/http/ui/text/text-renderer.ts";
import { silentLogger } from "../../../src/observability/index.ts";

const deps = { clock: systemClock, logger: silentLogger };
const patient = { timeoutMs: 60_000, startTimeoutMs: 60_000 };

test("a thread highlights text", async () => {
  await using renderer = new TextRenderer(patient, deps);
  const lines = await renderer.render({ kind: "highlight", fileName: "a.js", text: "let a\n" }, neverAborted);
  expect(lines).toEqual(['<span class="hl-keyword">let</span> a', ""]);
});

test("a text that would take hours is given up, and the next one is rendered all the same", async () => {
  await using renderer = new TextRenderer({ ...patient, timeoutMs: 3000 }, deps);
  const slow = "$".repeat(200_000);
  await expect(renderer.render({ kind: "highlight", fileName: "a.java", text: slow }, neverAborted)).resolves.toBeUndefined();
  await expect(renderer.render({ kind: "highlight", fileName: "a.js", text: "1" }, neverAborted)).resolves.toHaveLength(1);
});
