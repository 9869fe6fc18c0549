import { expect, test } from "vitest";
import { afterPollPhase, neverAborted } from "../../../../src/base/index.ts";
import { fakeGeneration, ServicesFixture } from "../../../support/grpc/services-fixture.ts";

const name = { storageName: "default", relativePath: "a.git" };

test.each([false, true])("a write is queued for the catalog once (its request ends later: %s)", async (endsLater) => {
  const fixture = new ServicesFixture();
  const write = async (n: number, state: "live" | "deleted") => {
    const generation = fakeGeneration("a.git", { n, state });
    repositories.noteWritten(generation);
    if (endsLater) await afterPollPhase();
    return generation;
  };
  fixture.add("a.git");
  fixture.storage = { create: () => write(1, "live"), setHead: () => write(2, "live"), remove: () => write(3, "deleted") };
  const repositories = fixture.clustered();
  await repositories.create(name, { objectFormat: "sha1", head: "refs/heads/main", headChosen: false }, neverAborted);
  await repositories.setHead(name, "refs/heads/dev", neverAborted);
  await repositories.remove(name, neverAborted);
  await repositories[Symbol.asyncDispose]();
  expect([...fixture.recorded, ...fixture.removed].map(({ generation }) => generation)).toEqual([1, 2, 3]);
});
