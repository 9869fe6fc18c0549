import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { DirectorySink } from "../../../src/backup/directory-sink.ts";
import { readManifest, writeManifest } from "../../../src/backup/manifest.ts";
import { neverAborted, systemClock, systemRandom, unknownCaller } from "../../../src/base/index.ts";
import { SnapshotFile } from "../../../src/db/discovery/snapshot-file.ts";
import { maxNoticeBytes, type OutboxEntry } from "../../../src/hooks/index.ts";
import type { LfsStore } from "../../../src/lfs/lfs-store.ts";
import { createLock, listLocks, removeLock } from "../../../src/lfs/locks.ts";
import { hookArchive, readHookArchive } from "../../../src/operations/read/archives/hook-archive.ts";
import { maxRefTableBytes, packedRefsHeader, parseRefTable } from "../../../src/refs/index.ts";
import { Attachments } from "../../../src/repository/clustered/attachments/attachments.ts";
import { StoredOutbox } from "../../../src/repository/clustered/attachments/stored-outbox.ts";
import type { HookFile } from "../../../src/repository/custom-hooks/custom-hooks.ts";
import { readHookDirectory, writeHookDirectory } from "../../../src/repository/custom-hooks/hook-directory.ts";
import { LayeredRefs } from "../../../src/repository/standalone/refs/layered-refs.ts";
import { checkGrowth, checkPackable, parsePackedRefs } from "../../../src/repository/standalone/refs/packed-refs-file.ts";
import { joinText } from "../../../src/storage/artifacts/table-merge.ts";
import { type Generation, newestRecordFormat, RecordChain } from "../../../src/storage/index.ts";
import { readInheritance, writeInheritance } from "../../../src/storage/lfs/inheritance.ts";
import { lfsLocksPrefix } from "../../../src/storage/lfs/lfs-keys.ts";
import { decodeGeneration, encodeGeneration, type GenerationDraft } from "../../../src/storage/records/generation-codec.ts";
import { artifactName, encodeRepositoryPath, slotKey } from "../../../src/storage/records/keys.ts";
import { readAll } from "../../support/base/read-all.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { CopyScene } from "../../support/storage/copy-scene.ts";
import { push } from "../../support/storage/scratch-storage.ts";

const MiB = 1024 ** 2;
const signal = neverAborted;
const parts = { clock: systemClock, random: systemRandom };
const settings = { objectFormat: "sha1", head: "refs/heads/main" } as const;
const many = <T>(length: number, make: (at: number) => T) => Array.from({ length }, (_, at) => make(at));

async function openScene() {
  const copies = await CopyScene.create();
  const { source: store, storage } = copies;
  const app = await storage.create("app.git", settings, signal);
  const dir = await tempDir();
  const locks = new RecordChain(lfsLocksPrefix(app), { ...parts, store });
  const outbox = new StoredOutbox({ ...parts, store, storage, cluster: { self: "n1", nodes: () => new Map(), isMine: () => true } });
  const close = async () => {
    await storage[Symbol.asyncDispose]();
    await dir[Symbol.asyncDispose]();
  };
  return { copies, store, storage, app, dir: dir.path, lfs: { locks } as LfsStore, outbox, [Symbol.asyncDispose]: close };
}
type Scene = Awaited<ReturnType<typeof openScene>>;

/** Writes an object of a size, in the unit of its limit, and reads that size back. */
interface Kind {
  write(size: number): unknown;
  read(): unknown;
}

function recordWith(app: Generation, content: (size: number) => Partial<GenerationDraft>, sizeOf: (read: Generation) => number): Kind {
  let bytes: Uint8Array;
  return {
    write: (size) => {
      ({ bytes } = encodeGeneration({ ...app, ...content(size) }, newestRecordFormat));
    },
    read: () => sizeOf(decodeGeneration(bytes, { n: 1 })),
  };
}

const artifact = (app: Generation, ext: "pack" | "idx" | "refs") => ({
  name: artifactName({ ...app, sha256: "0".repeat(64), ext }),
  sizeBytes: 1,
});
const lockOf = (at: number, path = `f${at}`) => ({ id: String(at), path, locked_at: "", owner: { name: "ann" } });
const allLocks = async ({ locks }: LfsStore) => JSON.parse((await locks.newest(signal))?.body ?? "") as ReturnType<typeof lockOf>[];
const entryOf = (padding: number): OutboxEntry => ({
  ...{ id: "1", node: "n1", base: 1, writtenAtMs: 0, listeners: [], moved: false, commands: [], caller: unknownCaller },
  ...{ repository: { storageName: "default", relativePath: "app.git" }, pushOptions: ["x".repeat(padding)] },
});
const storedEntry = async ({ outbox }: Scene) => await (await readAll(outbox.pending(signal)))[0]?.read(signal);
/** The checksum takes 79 bytes. */
const emptyEntryBytes = JSON.stringify(entryOf(0)).length + 79;

const kinds: readonly (readonly [name: string, limit: number, open: (scene: Scene) => Kind])[] = [
  [
    "packs in a record",
    10_000,
    ({ app }) => {
      const pack = { pack: artifact(app, "pack"), index: artifact(app, "idx"), objectCount: 1 };
      return recordWith(
        app,
        (size) => ({ packs: many(size, () => pack) }),
        (read) => read.packs.length,
      );
    },
  ],
  [
    "bytes of a record",
    8 * MiB,
    ({ app }) => {
      const withList = (length: number) => ({
        change: { kind: "push", actor: "", outbox: [{ id: app.txid, moved: new Uint8Array(length) }] },
      });
      const rest = encodeGeneration({ ...app, ...withList(4 * MiB) }, newestRecordFormat).bytes.length - 4 * MiB;
      return recordWith(
        app,
        (size) => withList(size - rest),
        (read) => rest + (read.change?.outbox?.[0]?.moved.length ?? 0),
      );
    },
  ],
  [
    "ref tables in a record",
    64,
    ({ app }) =>
      recordWith(
        app,
        (size) => ({ refTables: many(size, () => artifact(app, "refs")) }),
        (read) => read.refTables.length,
      ),
  ],
  [
    "ancestors in a record",
    64,
    ({ app }) =>
      recordWith(
        app,
        (size) => ({ ancestors: many(size, () => app.repoId) }),
        (read) => read.ancestors.length,
      ),
  ],
  [
    "protected patterns",
    100,
    ({ app }) =>
      recordWith(
        app,
        (size) => ({ protectedBranches: many(size, (at) => `refs/heads/b${at}`) }),
        (read) => read.protectedBranches.length,
      ),
  ],
  [
    "symbolic refs",
    100,
    ({ app }) => {
      const refs = (size: number) => new Map(many(size, (at) => [`refs/heads/s${1000 + at}`, "refs/heads/main"] as const));
      return recordWith(
        app,
        (size) => ({ symbolicRefs: refs(size) }),
        (read) => read.symbolicRefs.size,
      );
    },
  ],
  [
    "bytes of a ref table",
    maxRefTableBytes,
    () => {
      let bytes: Uint8Array;
      const [start, block] = [Buffer.from(`${"1".repeat(40)} refs/`), Buffer.alloc(MiB, "a")];
      return {
        write: async (size) => {
          const last = block.subarray(0, (size - packedRefsHeader.length - start.length - 1) % MiB);
          const text = () => [packedRefsHeader, start, ...many(255, () => block), last, Buffer.from("\n")];
          bytes = await joinText({ format: "sha1", maxBytes: size, text }, signal);
        },
        read: () => parseRefTable(bytes, "sha1").toPackedRefs().length,
      };
    },
  ],
  [
    "LFS locks",
    10_000,
    ({ lfs }) => ({
      write: async (size) => {
        if (size === 10_000) await lfs.locks.appendAfter(0, JSON.stringify(many(size - 1, lockOf)), signal);
        await createLock(lfs, `new${size}`, "ann", parts, signal);
      },
      read: async () => (await allLocks(lfs)).length,
    }),
  ],
  [
    "bytes of a record of LFS locks, forks or a copy's state",
    16 * MiB,
    ({ lfs: { locks } }) => ({
      write: async (size) => await locks.append(await locks.newest(signal), `ü${"x".repeat(size - 35)}`, signal),
      read: async () => 33 + Buffer.byteLength((await locks.newest(signal))?.body ?? ""),
    }),
  ],
  [
    "ancestors whose LFS objects a repository reads",
    Math.floor((MiB - 64) / 35),
    ({ store, app }) => ({
      write: (size) =>
        writeInheritance(
          store,
          app,
          many(size, () => ({ repoId: app.repoId, fork: 1 })),
          signal,
        ),
      read: async () => (await readInheritance(store, app, signal)).length,
    }),
  ],
  [
    "bytes of an attachment",
    128 * MiB,
    ({ store, storage, app }) => {
      const attachments = new Attachments({ store, storage });
      return {
        write: (size) => attachments.put(app, "custom-hooks", ["x".repeat(size - 71)], signal),
        read: async () => 71 + ((await attachments.get<string[]>(app, "custom-hooks", signal))?.value[0]?.length ?? 0),
      };
    },
  ],
  [
    "bytes of an outbox entry",
    maxNoticeBytes,
    (scene) => ({
      write: (size) => scene.outbox.put(entryOf(size - emptyEntryBytes), signal),
      read: async () => emptyEntryBytes + ((await storedEntry(scene))?.pushOptions[0]?.length ?? 0),
    }),
  ],
  [
    "bytes of a backup's manifest",
    16 * MiB,
    ({ dir }) => {
      const location = { sink: new DirectorySink(dir, parts), prefix: "", vanity: { storageName: "default", relativePath: "app.git" } };
      const rest = 'empty = true\nnon_existent = false\nobject_format = ""\n\n[[steps]]\nbundle_path = ""\nref_path = ""\n\n'.length;
      const steps = (size: number) => [{ bundle_path: "x".repeat(size - rest), ref_path: "" }];
      return {
        write: (size) => writeManifest(location, "1", { empty: true, non_existent: false, object_format: "", steps: steps(size) }, signal),
        read: async () => rest + ((await readManifest(location, "1", signal))?.steps[0]?.bundle_path.length ?? 0),
      };
    },
  ],
  [
    "bytes of the list of database servers",
    MiB,
    ({ dir }) => {
      const file = new SnapshotFile({ file: join(dir, "hosts.json"), identity: "", maxAgeMs: 3_600_000 }, parts);
      const servers = (length: number) => [{ host: "db", port: 5432, name: "x".repeat(length) }];
      const rest = JSON.stringify({ version: 1, identity: "", savedAtMs: Date.now(), servers: servers(0) }).length + 1;
      return {
        write: (size) => file.save(servers(size - rest)),
        read: async () => rest + ((await file.load())?.servers[0]?.name?.length ?? 0),
      };
    },
  ],
];

test.each(kinds)("%s: %i are written and read, and one more is refused", async (_, limit, open) => {
  await using scene = await openScene();
  const kind = open(scene);
  await kind.write(limit);
  await expect(async () => await kind.write(limit + 1)).rejects.toMatchObject({ code: "limit_exceeded" });
  expect(await kind.read()).toBe(limit);
});

test("a user name of any length fits into a record", async () => {
  await using scene = await openScene();
  const { change } = await scene.storage.create("b.git", { ...settings, actor: "x".repeat(1000) }, signal);
  expect(change?.actor).toBe("x".repeat(250));
});

test("hooks that an archive may hold are read from a directory, with the directories that their paths imply", async () => {
  await using dir = await tempDir();
  const links = many(10_000, (at): HookFile => ({ path: `d/${at}`, type: "link", mode: 0o777, content: Buffer.from("x") }));
  await writeHookDirectory(dir.path, links);
  expect(await readHookDirectory(dir.path, signal)).toHaveLength(10_000);
  await writeHookDirectory(dir.path, [{ path: "more", type: "link", mode: 0o777, content: Buffer.from("x") }]);
  await expect(readHookDirectory(dir.path, signal)).rejects.toMatchObject({ code: "limit_exceeded" });
});

test("a standalone node packs no more refs than it reads", async () => {
  const refsOf = (size: number) => ({
    *withPrefix() {
      yield { oid: "1".repeat(40), name: "a".repeat(size - packedRefsHeader.length - 42) };
    },
  });
  await checkPackable(refsOf(maxRefTableBytes));
  await expect(checkPackable(refsOf(maxRefTableBytes + 1))).rejects.toMatchObject({ code: "limit_exceeded" });
});

test("the archive of the largest hooks can be restored", async () => {
  const folder = `${"€".repeat(85)}/`.repeat(4);
  const files = many(10_000, (at): HookFile => ({ path: folder + at, type: "file", mode: 0o700, content: Buffer.alloc(6657) }));
  expect(await readHookArchive(hookArchive(files, 0))).toHaveLength(10_000);
});

describe("what an earlier release wrote over a limit", () => {
  test("locks are listed, checked, copied and removed, but not added to", async () => {
    await using scene = await openScene();
    const { store, storage, app, lfs } = scene;
    const body = JSON.stringify(many(4100, (at) => lockOf(at, String(at).padEnd(4096, "x"))));
    await store.put(`${lfsLocksPrefix(app)}1ffffffffffffe`, Buffer.from(`${"0".repeat(32)}\n${body}`), signal);
    expect((await listLocks(lfs, { id: "7" }, signal)).locks).toHaveLength(1);
    expect(await storage.repair.check(app, { content: true, repair: true }, signal)).toMatchObject({ problems: [], repairs: [] });
    await expect(createLock(lfs, "new", "ann", parts, signal)).rejects.toThrow("unlock some files first");
    await removeLock(lfs, "7", { owner: "ann", force: false }, signal);
    expect((await scene.copies.copy()).damage).toEqual([]);
    expect(
      await allLocks({ locks: new RecordChain(lfsLocksPrefix(app), { ...parts, store: scene.copies.target }) } as LfsStore),
    ).toHaveLength(4099);
  });

  test("standalone refs are read, moved and deleted, but not added to", async () => {
    const [none, one, two] = ["0", "1", "2"].map((digit) => digit.repeat(40)) as [string, string, string];
    const text = Buffer.alloc(maxRefTableBytes + 1000, "a");
    text.write(`# pack-refs with: peeled \n${one} refs/heads/main\n${one} refs/heads/`);
    const refs = new LayeredRefs(parsePackedRefs(text, "sha1").table, new Map(), undefined);
    expect(refs.get("refs/heads/main")?.oid).toBe(one);
    for (const newOid of [two, none]) await checkGrowth(refs, [{ ref: "refs/heads/main", oldOid: one, newOid }]);
    await expect(checkGrowth(refs, [{ ref: "refs/heads/new", oldOid: none, newOid: one }])).rejects.toMatchObject({
      code: "limit_exceeded",
    });
  });

  test("an outbox entry is read, and its delivery recorded", async () => {
    await using scene = await openScene();
    await scene.outbox.put(entryOf(0), signal);
    const key = [...scene.store.objects.keys()].find((found) => found.startsWith("notices/")) ?? "";
    await scene.store.put(key, Buffer.from(JSON.stringify(entryOf(maxNoticeBytes))), signal);
    await scene.outbox.put({ ...((await storedEntry(scene)) as OutboxEntry), toldAtMs: 5 }, signal);
    expect((await storedEntry(scene))?.toldAtMs).toBe(5);
  });

  test("the placeholder of a lost record is accepted, and a new one fits", async () => {
    await using scene = await openScene();
    const { store, storage, app } = scene;
    const { generation } = await push(storage, app, ["main 0 1"]);
    const key = slotKey(encodeRepositoryPath(app.path), 1);
    await store.put(key, Buffer.concat([Buffer.from("\x07lost record\n"), Buffer.alloc(8 * MiB)]), signal);
    expect(await storage.repair.check(generation, { content: false, repair: false }, signal)).toMatchObject({ problems: [] });
    await store.put(key, Buffer.alloc(8 * MiB), signal);
    await storage.repair.check(generation, { content: false, repair: true }, signal);
    expect(await store.get(key, 8 * MiB, signal).then((bytes) => bytes?.[0])).toBe(7);
  });
});
