import { expect, test, vi } from "vitest";
import { CodedError, neverAborted, unknownCaller } from "../../../src/base/index.ts";
import { createFilled, type NewRepository } from "../../../src/repository/create-filled.ts";

const name = { storageName: "default", relativePath: "a.git" };
const options = { objectFormat: "sha1", head: "refs/heads/main", headChosen: false } as const;
const withRefs = (...refs: string[]) =>
  (async () => ({
    refs: { withPrefix: () => refs },
    [Symbol.asyncDispose]: async () => {},
  })) as never as NewRepository["repositories"]["open"];

test("a caller that cancels while the repository is created leaves none", async () => {
  const caller = new AbortController();
  let exists = false;
  const repositories: NewRepository["repositories"] = {
    create: async (_name, _options, signal) => {
      exists = true;
      caller.abort(new CodedError("cancelled", "gone"));
      signal.throwIfAborted();
    },
    open: withRefs(),
    remove: async (_name, signal) => {
      signal.throwIfAborted();
      exists = false;
    },
  };
  const creating = createFilled({ repositories, name, caller: unknownCaller }, options, async () => {}, caller.signal);
  await expect(creating).rejects.toMatchObject({ code: "cancelled" });
  expect(exists).toBe(false);
});

test("the error says so if the incomplete repository stays", async () => {
  const cause = new CodedError("failed_precondition", "a bad object");
  const repositories = {
    create: async () => {},
    open: withRefs(),
    remove: () => Promise.reject(new CodedError("store_unavailable", "down")),
  };
  const creating = createFilled({ repositories, name, caller: unknownCaller }, options, () => Promise.reject(cause), neverAborted);
  await expect(creating).rejects.toMatchObject({ code: "outcome_unknown", cause });
});

test("a repository in which a concurrent call has written refs stays", async () => {
  const cause = new CodedError("failed_precondition", "the ref has moved");
  const repositories = { create: async () => {}, open: withRefs("refs/heads/main"), remove: vi.fn() };
  const creating = createFilled({ repositories, name, caller: unknownCaller }, options, () => Promise.reject(cause), neverAborted);
  await expect(creating).rejects.toMatchObject({ code: "conflict", cause });
  expect(repositories.remove).not.toHaveBeenCalled();
});
