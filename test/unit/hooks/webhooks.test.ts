import { expect, test } from "vitest";
import { neverAborted, systemClock, unknownCaller } from "../../../src/base/index.ts";
import { webhookListener } from "../../../src/hooks/webhooks.ts";

test.each([
  [200, true],
  [299, true],
  [302, expect.stringContaining("redirect")],
  [404, expect.stringContaining("unexpected status")],
  [503, expect.stringContaining("unexpected status")],
])("status %d is a delivery of post-receive, or an error that says why not", async (status, outcome) => {
  const options = { urls: { "post-receive": "http://webhook.test" }, secret: undefined };
  const listener = webhookListener(options, { clock: systemClock, post: async () => ({ status, body: "" }) });
  const push = { repository: { storageName: "default", relativePath: "a.git" }, caller: unknownCaller, commands: [], pushOptions: [] };
  const withDirectories = () => Promise.reject(new Error("not needed"));
  expect(await listener?.notify(push, withDirectories, () => {}, neverAborted).catch(String)).toEqual(outcome);
});
