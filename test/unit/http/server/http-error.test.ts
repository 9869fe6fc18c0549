import { describe, expect, test } from "vitest";
import { CodedError } from "../../../../src/base/index.ts";
import { httpError } from "../../../../src/http/server/http-error.ts";

describe("what a client is told", () => {
  test("a repository that is not there is 404, with the command that makes it as one shell word on one line", () => {
    const error = new CodedError("repository_not_found", "repository not found");
    expect(httpError(error, "group/a.git")).toEqual({
      status: 404,
      code: "repository_not_found",
      message: "repository not found; create it with: gitaly repo create group/a.git",
      headers: {},
    });
    expect(httpError(error, "it's\n\u001b[31m").message).toMatch(/gitaly repo create 'it'\\''s\?\?\[31m'$/);
    expect(httpError(error, "-x").message).toMatch(/create '-x'$/);
    expect(httpError(error, "a.git", "my disk").message).toMatch(/gitaly repo create --storage 'my disk' a.git$/);
  });

  test.each([
    ["invalid_path", 400],
    ["invalid_argument", 400],
    ["store_refuses_writes", 403],
    ["deadline_exceeded", 504],
    ["internal", 500],
    ["git_failed", 500],
    ["corrupt", 500],
  ] as const)("%s is %i", (code, status) => {
    expect(httpError(new CodedError(code, "what is wrong"), "a")).toMatchObject({ status, headers: {} });
  });

  test("what passes by itself is 503 with the time to wait, in whole seconds", () => {
    expect(httpError(new CodedError("store_unavailable", "m"), "a")).toMatchObject({ status: 503, headers: { "Retry-After": "1" } });
    const busy = new CodedError("limit_exceeded", "m", {}, { retryAfterMs: 1500 });
    expect(httpError(busy, "a")).toMatchObject({ status: 503, headers: { "Retry-After": "2" } });
    expect(httpError(new CodedError("limit_exceeded", "m"), "a")).toMatchObject({ status: 413 });
  });

  test("a limit for calls is 429 and says so, a full disk keeps its own words", () => {
    const counted = new CodedError("limit_exceeded", "rate limit reached", { busy: true, key: "a.git" }, { retryAfterMs: 1000 });
    expect(httpError(counted, "a.git")).toMatchObject({ status: 429, message: expect.stringMatching(/^too many .*rate limit reached/) });
    const full = new CodedError("limit_exceeded", "the disk is full", { errno: "ENOSPC", key: "p/a" }, { retryAfterMs: 1000 });
    expect(httpError(full, "a.git")).toMatchObject({ status: 503, message: "the disk is full" });
  });

  test("nothing of an unexpected error is shown", () => {
    for (const error of [new Error("/var/secret"), new CodedError("internal", "in /var/secret"), "text", undefined]) {
      expect(httpError(error, "a")).toEqual({
        status: 500,
        code: CodedError.is(error) ? error.code : "internal",
        message: "internal error",
        headers: {},
      });
    }
  });
});

test("git's memory limit is no fault of the request's size", () => {
  const error = new CodedError("limit_exceeded", "git needs more memory", { problem: "out of memory" });
  expect(httpError(error, "a")).toMatchObject({ status: 500, code: "limit_exceeded", message: "git needs more memory" });
});
