import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { GitlabLfs } from "../../../src/hooks/index.ts";
import { startDownload } from "../../../src/policy/auth/index.ts";
import { readAll } from "../../support/base/read-all.ts";
import { startGitlab } from "../../support/hooks/stub-gitlab.ts";

const settings = { relativeUrlRoot: "", secret: "secret", readTimeoutMs: 60_000, user: undefined, password: undefined, ca: undefined };

/** Reads a file that GitLab sends in this way, and returns the failure once the connection is closed. */
async function failure(send: (response: ServerResponse) => void, change: Partial<typeof settings> = {}, signal = neverAborted) {
  await using gitlab = await startGitlab("secret");
  let closed: Promise<unknown> | undefined;
  gitlab.largeFiles.set("project-1 abc", (response) => {
    closed = once(response, "close");
    send(response);
  });
  const files = new GitlabLfs({ ...settings, url: gitlab.url, ...change }, { get: startDownload, clock: systemClock });
  const read = files.open("project-1", "abc", signal).then((file) => file && readAll(file.content));
  const error = await read.catch((reason: unknown) => reason);
  await closed;
  return error;
}

test("a wrong secret is not taken for a missing file", async () => {
  expect(await failure(() => {}, { secret: "wrong" })).toMatchObject({ code: "store_unavailable", fields: { status: 401 } });
});

test.each([
  ["before its answer", () => {}],
  ["within the file", (response: ServerResponse) => void response.write("a part")],
])("a GitLab that stands still %s is left", async (_when, send) => {
  expect(await failure(send, { readTimeoutMs: 200 })).toMatchObject({ code: "store_unavailable", cause: { code: "deadline_exceeded" } });
});

test("a cut connection is not taken for the end of the file", async () => {
  expect(await failure((response) => response.write("a part", () => response.destroy()))).toMatchObject({ code: "store_unavailable" });
});

test("a caller that leaves closes the connection", async () => {
  const leaving = new AbortController();
  const reason = new Error("left");
  expect(await failure((response) => response.write("a part", () => leaving.abort(reason)), {}, leaving.signal)).toBe(reason);
});

test.each([
  ["secret", "old"],
  ["new", "secret"],
])("a file is found with the secrets %s and %s", async (secret, secondSecret) => {
  await using gitlab = await startGitlab("secret");
  gitlab.largeFiles.set("project-1 abc", (response) => response.end("content"));
  const files = new GitlabLfs({ ...settings, url: gitlab.url, secret, secondSecret }, { get: startDownload, clock: systemClock });
  const file = await files.open("project-1", "abc", neverAborted);
  expect(String(file && (await readAll(file.content)))).toBe("content");
});
