import { expect, test } from "vitest";
import { CodedError, neverAborted, unknownCaller } from "../../../src/base/index.ts";
import { createFilled, type NewRepository } from "../../../src/repository/create-filled.ts";

const name = { storageName: "default", relativePath: "a.git" };
const options = { objectFormat: "sha1", head: "refs/heads/main", headChosen: false } as const;

test("a caller that cancels while the repository is created leaves none", async () => {
  const caller = new AbortController();
  let exists = false;
  const repositories: NewRepository["repositories"] = {
    create: async (_name, _options, signal) => {
      exists = true;
      caller.abort(new CodedError("cancelled", "gone"));
      signal.throwIfAborted();
    },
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
  const repositories = { create: async () => {}, remove: () => Promise.reject(new CodedError("store_unavailable", "down")) };
  const creating = createFilled({ repositories, name, caller: unknownCaller }, options, () => Promise.reject(cause), neverAborted);
  await expect(creating).rejects.toMatchObject({ code: "outcome_unknown", cause });
});
