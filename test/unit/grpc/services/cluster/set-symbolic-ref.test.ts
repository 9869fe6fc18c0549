import { expect, test } from "vitest";
import { setSymbolicRef } from "../../../../../src/grpc/services/cluster/set-symbolic-ref.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

function scene() {
  const fixture = new ServicesFixture();
  const { generation } = fixture.add("a.git", { "refs/heads/main": "1".repeat(40) });
  const asked: unknown[] = [];
  fixture.storage = {
    setSymbolicRef: async (...args) => {
      asked.push(args.slice(0, 3));
      return generation;
    },
  };
  const set = (name: string, target: string) => {
    const symbolicRef = { name: Buffer.from(name, "latin1"), target: Buffer.from(target, "latin1") };
    return setSymbolicRef(fixture.deps)({ repository: repositoryMessage("a.git"), symbolicRef }, fixture.call());
  };
  return { asked, set };
}

test("names of any bytes reach the storage, and the response says whether the target exists", async () => {
  const { asked, set } = scene();
  expect(await set("refs/heads/\xe4", "refs/heads/main")).toEqual({ exists: true });
  expect(await set("refs/heads/b", "refs/heads/none")).toEqual({ exists: false });
  expect(await set("refs/heads/b", "")).toEqual({ exists: false });
  expect(asked).toEqual([
    ["a.git", "refs/heads/\xe4", "refs/heads/main"],
    ["a.git", "refs/heads/b", "refs/heads/none"],
    ["a.git", "refs/heads/b", undefined],
  ]);
});

test("a request without a name is refused", async () => {
  const { asked, set } = scene();
  await expect(set("", "refs/heads/main")).rejects.toMatchObject({ code: "invalid_argument" });
  expect(asked).toEqual([]);
});
