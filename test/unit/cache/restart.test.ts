import { existsSync } from "node:fs";
import { readdir, readFile, rm, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Artifact } from "../../../src/storage/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { until } from "../../support/base/until.ts";
import { CacheFixture, packFiles, packOf, readPacks as read } from "../../support/cache/cache-fixture.ts";

const files = packFiles("a", 1024 ** 2);
/** A whole second, which `utimes` restores exactly. */
const mtime = 1_000_000;
let fixture: CacheFixture;
let pack: Artifact;
let file: string;

/** Leaves a closed cache with a verified pack. */
beforeEach(async () => {
  fixture = await CacheFixture.create();
  pack = packOf(fixture.storage.commit("a.git", { packs: [files] }));
  file = fixture.artifactFile(pack);
  await readAfterRestart();
  await utimes(file, mtime, mtime);
  await readAfterRestart();
  fixture.storage.fetches.length = 0;
});
afterEach(() => fixture[Symbol.asyncDispose]());

async function readAfterRestart(): Promise<void> {
  await using cache = await fixture.open();
  await read(cache);
}

/** Only hashing finds this damage. */
async function rot(): Promise<void> {
  await writeFile(file, Buffer.alloc(pack.sizeBytes, "z"));
  await utimes(file, mtime, mtime);
}

async function expectRepaired(): Promise<void> {
  expect(fixture.storage.fetches).toEqual([pack.name]);
  expect((await readFile(file)).equals(files.pack)).toBe(true);
}

test("the first read after a restart does not hash a verified file; the background does, and has it replaced if it is damaged", async () => {
  await rot();
  const clock = new SimClock();
  await using cache = await fixture.open({}, { clock });
  await read(cache);
  expect(fixture.storage.fetches).toEqual([]);
  await clock.advance(5000);
  await until("the file is removed", async () => !existsSync(file));
  await read(cache);
  await expectRepaired();
});

test("a failure of git has the file hashed at once", async () => {
  await rot();
  await using cache = await fixture.open({}, { clock: new SimClock() });
  await using pin = await cache.acquire("a.git", neverAborted);
  await pin.snapshot(neverAborted);
  expect(await cache.reportDamage(pin, neverAborted)).toBe(1);
  await pin.snapshot(neverAborted);
  await expectRepaired();
});

test.each([
  ["was modified", () => utimes(file, mtime + 1, mtime + 1)],
  ["has no stamp, as after a power failure or an upgrade", () => rm(join(fixture.base, "cache/verified"), { recursive: true })],
  ["has a truncated stamp", () => writeFile(join(fixture.base, "cache/verified", pack.name), `${pack.sizeBytes}`)],
])("a file that %s is hashed before its first use", async (_, change) => {
  await rot();
  await change();
  await readAfterRestart();
  await expectRepaired();
});

test("a stamp is removed with its file", async () => {
  const stamps = () => readdir(join(fixture.base, "cache/verified"));
  expect(await stamps()).toEqual([pack.name]);
  {
    await using cache = await fixture.open();
    cache.discard((await fixture.storage.newest("a.git"))?.packs ?? []);
  }
  expect(await stamps()).toEqual([]);
});
