import { spawnSync } from "node:child_process";
import { cp, type FileHandle, mkdir, open, readdir, readFile, readlink, rename, stat, utimes, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openFilesystemStore } from "../../../src/objectstore/filesystem/filesystem-store.ts";
import { fileOfKey } from "../../../src/objectstore/filesystem/layout.ts";
import { readOrCreateClusterId } from "../../../src/storage/index.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

const deps = { clock: systemClock, random: systemRandom };

test("slots are spread over directories, so that none grows with the number of generations", () => {
  const perDir = new Map<string, Set<string>>();
  for (let n = 1; n <= 100_000; n++) {
    const parts = fileOfKey("/store", slotKey("p.a", n)).split("/");
    for (let depth = 1; depth < parts.length; depth++) {
      const dir = parts.slice(0, depth).join("/");
      const names = perDir.get(dir) ?? new Set();
      perDir.set(dir, names.add(parts[depth] as string));
    }
  }
  expect(Math.max(...[...perDir.values()].map((names) => names.size))).toBe(256);
});

test("opening fails at once if the directory cannot be created", async () => {
  await using dir = await tempDir();
  await writeFile(join(dir.path, "file"), "");
  // The kernel's own file systems say that a new directory's parent is missing, which it is not.
  for (const directory of [join(dir.path, "file"), join(dir.path, "file", "below"), "/proc/none", "/proc/none/below"]) {
    await expect(openFilesystemStore({ directory }, deps)).rejects.toMatchObject({
      code: "store_unavailable",
      message: "the object store's directory cannot be used",
    });
  }
});

test("slots and the names beside them are listed in byte order", async () => {
  await using dir = await tempDir();
  await using store = await openFilesystemStore({ directory: dir.path }, deps);
  const keys = ["g/1fffffffff", "g/1fffffffff0", "g/1fffffffff0000", "g/1fffffffff00000", "g/1fffffffffff/x", "g/1fffffffffff00", "g/2"];
  for (const key of [...keys].reverse()) await store.put(key, Buffer.from(key), neverAborted);
  for (const maxKeys of [1, 3, 1000]) {
    const listed: string[] = [];
    for (let continuation: string | undefined = ""; continuation !== undefined; ) {
      const page = await store.list({ prefix: "g/", maxKeys, continuation }, neverAborted);
      listed.push(...page.objects.map(({ key }) => key));
      continuation = page.next;
    }
    expect(listed).toEqual([...keys].sort());
  }
});

test("listing one repository does not read the names of the others", async ({ skip }) => {
  await using dir = await tempDir();
  await using store = await openFilesystemStore({ directory: dir.path }, deps);
  const key = "repos/p.a/g/1fffffffffffff";
  for (const each of [key, "repos/p.b/g/1fffffffffffff", "repos/p.c"]) await store.put(each, Buffer.from("x"), neverAborted);
  const repositories = join(dir.path, "repos");
  /** Whether the names in the directory are read meanwhile. */
  const isRead = async (work: () => Promise<unknown>) => {
    await utimes(repositories, 1, 2);
    await work();
    return (await stat(repositories)).atimeMs !== 1000;
  };
  if (!(await isRead(() => readdir(repositories)))) skip("this disk does not record reads");
  const list = async (prefix: string) => (await store.list({ prefix }, neverAborted)).objects.map((object) => object.key);
  expect(
    await isRead(async () => {
      expect(await list("repos/p.a/g/")).toEqual([key]);
      for (const nothing of ["repos/p.c/", "repos/p.d/g/", "repos/../repos/p.a/", ".tmp/", "/"]) expect(await list(nothing)).toEqual([]);
    }),
  ).toBe(false);
});

test("a write leaves no temporary file, and opening removes stale ones of dead processes", async () => {
  await using dir = await tempDir();
  const temp = join(dir.path, ".tmp");
  await mkdir(temp);
  await writeFile(join(temp, "1.stale"), "x");
  await writeFile(join(temp, "2.fresh"), "x");
  await utimes(join(temp, "1.stale"), 1, 1);
  await using store = await openFilesystemStore({ directory: dir.path }, deps);
  await store.put("a/b", Buffer.from("x"), neverAborted);
  await store.createIfAbsent("a/b", Buffer.from("y"), neverAborted);
  await store.createIfAbsent("a/c", Buffer.from("y"), neverAborted);
  expect(await readdir(temp)).toEqual(["2.fresh"]);
  expect((await store.list({ prefix: "" }, neverAborted)).objects.map(({ key }) => key)).toEqual(["a/b", "a/c"]);
});

test("the store's directory is private", async () => {
  await using dir = await tempDir();
  await using store = await openFilesystemStore({ directory: join(dir.path, "deep/objects") }, deps);
  await store.put("a/b", Buffer.from("x"), neverAborted);
  expect((await stat(join(dir.path, "deep/objects"))).mode & 0o077).toBe(0);
  expect((await stat(join(dir.path, "deep/objects/a"))).mode & 0o077).toBe(0);
});

test("a store whose directory was replaced, as when its disk is not mounted, is unavailable and not empty", async () => {
  await using dir = await tempDir();
  const path = join(dir.path, "objects");
  await using store = await openFilesystemStore({ directory: path }, deps);
  await store.put("a/b", Buffer.from("x"), neverAborted);
  await rename(path, `${path}-away`);
  await expect(store.get("a/b", 10, neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  await mkdir(join(path, ".tmp"), { recursive: true });
  await expect(store.get("a/b", 10, neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  await expect(store.list({ prefix: "" }, neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  await expect(store.createIfAbsent("a/c", Buffer.from("x"), neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
});

test("an object that another process creates is found at once, however often it was missing before", async () => {
  await using dir = await tempDir();
  await using store = await openFilesystemStore({ directory: dir.path }, deps);
  await using other = await openFilesystemStore({ directory: dir.path }, deps);
  for (const key of ["a/b", "a/c", "new/d"]) {
    for (let i = 0; i < 3; i++) expect(await store.get(key, 10, neverAborted)).toBeUndefined();
    await other.put(key, Buffer.from("x"), neverAborted);
    expect(await store.get(key, 10, neverAborted)).toEqual(Buffer.from("x"));
  }
});

test("a store whose disk was mounted again is used again, but never another cluster's", async () => {
  await using dir = await tempDir();
  const path = join(dir.path, "objects");
  await using store = await openFilesystemStore({ directory: path }, deps);
  const id = await readOrCreateClusterId(store, systemRandom, neverAborted);
  await store.put("a/b", Buffer.from("x"), neverAborted);
  await rename(path, `${path}-away`);
  await expect(store.get("a/c", 10, neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  // The copy stands for the same files under another device number.
  await cp(`${path}-away`, path, { recursive: true });
  await writeFile(join(path, "cluster-id"), `${"0".repeat(32)}\n`);
  await expect(store.get("a/c", 10, neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  await writeFile(join(path, "cluster-id"), `${id}\n`);
  expect(await store.get("a/c", 10, neverAborted)).toBeUndefined();
  expect(await store.createIfAbsent("a/c", Buffer.from("x"), neverAborted)).toEqual({ outcome: "created" });
});

test("an empty directory becomes a store only if that is wanted", async () => {
  await using dir = await tempDir();
  for (const directory of [dir.path, join(dir.path, "missing")]) {
    await expect(openFilesystemStore({ directory, create: false }, deps)).rejects.toMatchObject({ code: "store_unavailable" });
  }
  expect(await readdir(dir.path)).toEqual([]);
  await using store = await openFilesystemStore({ directory: dir.path }, deps);
  await readOrCreateClusterId(store, systemRandom, neverAborted);
  await (await openFilesystemStore({ directory: dir.path, create: false }, deps))[Symbol.asyncDispose]();
});

test("errors contain no local path", async () => {
  await using dir = await tempDir();
  await using store = await openFilesystemStore({ directory: dir.path }, deps);
  await store.put("a", Buffer.from("x"), neverAborted);
  const error: Error & { fields?: unknown } = await store.put("a/b", Buffer.from("x"), neverAborted).then(
    () => new Error("stored"),
    (thrown: Error) => thrown,
  );
  expect(error).toMatchObject({ code: "invalid_argument" });
  expect(JSON.stringify([error.message, error.fields, String(error.cause)])).not.toContain(dir.path);
});

test("a half-read stream that is closed, or whose signal aborts, holds nothing", async () => {
  await using dir = await tempDir();
  await using store = await openFilesystemStore({ directory: dir.path }, deps);
  await store.put("a", Buffer.alloc(2_000_000), neverAborted);
  const closed = await store.open("a", neverAborted);
  for await (const _ of closed?.body ?? []) break;
  await closed?.[Symbol.asyncDispose]();
  const aborted = new AbortController();
  await using stream = await store.open("a", aborted.signal);
  aborted.abort(new Error("gone"));
  await expect(stream?.body[Symbol.asyncIterator]().next()).rejects.toThrow("gone");
  const open = await readdir("/proc/self/fd").catch(() => []);
  for (const fd of open) {
    const target = await readlink(`/proc/self/fd/${fd}`).catch(() => "");
    expect(target.startsWith(join(dir.path, "a"))).toBe(false);
  }
});

test("the cluster id is chosen once and is a readable file in the directory", async () => {
  await using dir = await tempDir();
  await using store = await openFilesystemStore({ directory: dir.path }, deps);
  const ids = await Promise.all(Array.from({ length: 8 }, () => readOrCreateClusterId(store, systemRandom, neverAborted)));
  expect(new Set(ids).size).toBe(1);
  expect((await readFile(join(dir.path, "cluster-id"), "latin1")).trim()).toBe(ids[0]);
  expect(ids[0]).toMatch(/^[0-9a-f]{32}$/);
  await store.put("cluster-id", Buffer.from("nonsense"), neverAborted);
  await expect(readOrCreateClusterId(store, systemRandom, neverAborted)).rejects.toMatchObject({ code: "corrupt" });
});

test("a write that fails leaves neither an object nor a temporary file", async () => {
  await using dir = await tempDir();
  await using store = await openFilesystemStore({ directory: dir.path }, deps);
  const missing = { file: join(dir.path, "no-such-file"), sizeBytes: 5 };
  await expect(store.put("a/b", missing, neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  await writeFile(join(dir.path, "source"), "four");
  const changed = { file: join(dir.path, "source"), sizeBytes: 5 };
  await expect(store.put("a/b", changed, neverAborted)).rejects.toMatchObject({ code: "internal" });
  expect(await readdir(join(dir.path, ".tmp"))).toEqual([]);
  expect(await store.get("a/b", 10, neverAborted)).toBeUndefined();
});

/** Runs `work` and answers which of `paths` were fsynced meanwhile. */
async function syncedOf(paths: readonly string[], work: () => Promise<unknown>): Promise<string[]> {
  const handle = await open(dirname(paths[0] as string), "r");
  const prototype = Object.getPrototypeOf(handle) as FileHandle;
  await handle.close();
  const { sync } = prototype;
  const inodes = new Set<number>();
  prototype.sync = async function (this: FileHandle) {
    inodes.add((await this.stat()).ino);
    await sync.call(this);
  };
  try {
    await work();
  } finally {
    prototype.sync = sync;
  }
  const found = await Promise.all(paths.map(async (path) => ({ path, ino: (await stat(path)).ino })));
  return found.filter(({ ino }) => inodes.has(ino)).map(({ path }) => path);
}

test("the content of an object is on disk before the answer, whether it came from memory or from a file", async () => {
  await using dir = await tempDir();
  await using store = await openFilesystemStore({ directory: join(dir.path, "objects") }, deps);
  await writeFile(join(dir.path, "source"), "pack");
  const writes = {
    bytes: () => store.put("bytes", Buffer.from("x"), neverAborted),
    file: () => store.put("file", { file: join(dir.path, "source"), sizeBytes: 4 }, neverAborted),
    created: () => store.createIfAbsent("created", Buffer.from("x"), neverAborted),
  };
  for (const [key, write] of Object.entries(writes)) {
    const object = join(dir.path, "objects", key);
    expect(await syncedOf([object], write)).toEqual([object]);
  }
});

test("the names of new directories are durable, also of those that another process deleted and created again", async () => {
  await using dir = await tempDir();
  const root = join(dir.path, "deep/objects");
  const chain = (top: string, bottom: string): string[] => (bottom === top ? [top] : [...chain(top, dirname(bottom)), bottom]);
  const opening = await syncedOf([dir.path], () => openFilesystemStore({ directory: root }, deps));
  expect(opening).toEqual([dir.path]);
  await using store = await openFilesystemStore({ directory: root }, deps);
  await using other = await openFilesystemStore({ directory: root }, deps);
  const slot = chain(root, dirname(fileOfKey(root, slotKey("p.a", 1))));
  const createSlot = (by: typeof store, n = 1) => by.createIfAbsent(slotKey("p.a", n), Buffer.from("x"), neverAborted);
  expect(await syncedOf(slot, () => createSlot(store))).toEqual(slot);
  // A caller that gets "occupied" builds on the object, although its writer may have been killed before it synced anything.
  expect(await syncedOf(slot, () => createSlot(other))).toEqual(slot);
  expect(await syncedOf(slot, () => createSlot(other, 2))).toEqual(slot.slice(-1));

  const pool = chain(root, join(root, "pools/a/p"));
  const put = () => store.put("pools/a/p/x", Buffer.from("x"), neverAborted);
  await put();
  await other.delete("pools/a/p/x", neverAborted);
  await mkdir(join(root, "pools/a/p"), { recursive: true });
  expect(await syncedOf(pool, put)).toEqual(pool);
});

test("any user can store a read-only file, as git's packs are", async () => {
  await using dir = await tempDir();
  const text =
    "import { openFilesystemStore } from './src/objectstore/filesystem/filesystem-store.ts'; import { neverAborted, systemClock as clock, systemRandom as random } from './src/base/index.ts';";
  const [source, directory] = [join(dir.path, "source"), join(dir.path, "objects")];
  await writeFile(source, "pack", { mode: 0o444 });
  const call = `const store = await openFilesystemStore({ directory: ${JSON.stringify(directory)} }, { clock, random });
    await store.put("a/b", { file: ${JSON.stringify(source)}, sizeBytes: 4 }, neverAborted);`;
  const node = [process.execPath, "--import", "tsx", "--input-type=module", "--eval", `${text}\n${call}`];
  // Root may write what is read-only, unless it lacks the capability for that.
  const drop = ["setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"];
  const mayDrop = process.getuid?.() === 0 && spawnSync(drop[0] as string, ["--version"]).status === 0;
  const [program = "", ...args] = [...(mayDrop ? drop : []), ...node];
  const { status, stderr } = spawnSync(program, args, { cwd: new URL("../../..", import.meta.url), encoding: "utf8" });
  expect(stderr).toBe("");
  expect(status).toBe(0);
  expect(await readFile(join(directory, "a/b"), "utf8")).toBe("pack");
});
