import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { systemClock, systemRandom } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { openFilesystemStore } from "../../../src/objectstore/index.ts";
import { encodeRepositoryPath, slotKey } from "../../../src/storage/records/keys.ts";
import { releases } from "../../support/releases/builds.ts";
import { advertisedRefs, fixtureDir, readManifest, repositoryUrl } from "../../support/releases/fixture.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";
import { damage } from "../../support/storage/damage/key-kinds.ts";
import { named, newestOf } from "../../support/storage/damage/scene.ts";

const withoutChecksums = releases.filter(({ recordFormat }) => recordFormat < 5);

test.each(withoutChecksums)("the idle repositories that $commit wrote get a checksum from the first sweep", async ({ commit }) => {
  await using nodes = await ServerFixture.open();
  execFileSync("tar", ["-xzmf", join(fixtureDir(commit), "data-dirs.tar.gz"), "-C", nodes.root, "node-a/objects"]);
  const directory = join(nodes.root, "node-a", "objects");
  await using store = await openFilesystemStore({ directory }, { clock: systemClock, random: systemRandom });
  // The sweep removes a repository that has expired since.
  const kept = readManifest(commit).repositories.filter(({ info }) => !("expires_at" in info && info.expires_at));
  const formats = () => Promise.all(kept.map(async ({ path }) => (await newestOf(store, path)).format));
  expect(await formats()).not.toContain(5);

  const flags = { "object-storage": pathToFileURL(directory).href };
  const { server, runTask } = await nodes.start("new", flags, { env: { GITALY_STORAGE_COMPACTIONS: "0" } });
  await runTask("garbage_collection");
  expect(new Set(await formats())).toEqual(new Set([5]));

  await using client = new GitalyClient({ addresses: server.info.grpc });
  for (const { path, refs } of kept) {
    expect(await advertisedRefs(repositoryUrl(server.info.http, path))).toBe(refs);
    expect(await client.cluster.checkRepository({ ...named(path), content: true })).toMatchObject({ problems: [] });
  }
  const { path, n } = await newestOf(store, kept[0]?.path);
  await damage(store, slotKey(encodeRepositoryPath(path), n), "flip");
  await expect(newestOf(store, path)).rejects.toMatchObject({ code: "corrupt", fields: { problem: "checksum does not match" } });
});
