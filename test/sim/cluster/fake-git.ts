import { MemoryBudget } from "../../../src/base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../src/cache/index.ts";
import type { Git, OpenQuarantine } from "../../../src/git/index.ts";
import { type LocalPack, missingObjects, type RefUpdate } from "../../../src/refs/index.ts";
import { formatPack, type Objects, parsePack, zero } from "../storage/objects.ts";
import type { Scene, SimNode } from "../storage/scene.ts";

/** A cache that keeps nothing: the ledger knows the objects of each generation. */
export function fakeCache({ files }: Scene, { storage }: SimNode): RepositoryCache {
  const cache: Partial<RepositoryCache> = {
    acquireGeneration: async (generation, signal) => {
      const held = await storage.refTable(generation, signal);
      const { head, symbolicRefs, objectFormat } = generation;
      return {
        ...{ generation, head, symbolicRefs, objectFormat, refs: held.refs },
        snapshot: async () => ({ gitDir: "", objectDir: "" }),
        [Symbol.asyncDispose]: async () => held[Symbol.dispose](),
      };
    },
    quarantine: async () => {
      const dir = files.newPath();
      return { dir, [Symbol.asyncDispose]: async () => files.removeBelow(dir) };
    },
    adopt: async () => 0,
    reportDamage: async () => 0,
  };
  return cache as RepositoryCache;
}

/** Git's steps of a push, on the simulator's objects. Each takes some time. */
export function fakeGit({ files, ledger, schedule, random }: Scene, { process }: SimNode): Git {
  const work = () => schedule.turn(process, random.int(3));
  const packsIn = (dir: string) => files.below(dir).flatMap((path) => (path.endsWith(".pack") ? [parsePack(files.read(path))] : []));
  const writePack = (dir: string, packs: readonly Objects[]): LocalPack | undefined => {
    const objects = new Map(packs.flatMap((pack) => [...pack]));
    if (objects.size === 0) return undefined;
    const packFile = files.write(formatPack(objects), `${dir}/new.pack`);
    return { packFile, indexFile: files.write(`index of ${dir}`, `${dir}/new.idx`), objectCount: objects.size };
  };
  const lacking = (view: unknown, dir: string, updates: readonly RefUpdate[]) =>
    updates.filter(({ newOid }) => newOid !== zero && ledger.missing((view as VersionPin).generation, newOid, packsIn(dir)) !== undefined);
  const git: Partial<Git> = {
    maxPackBytes: 1024 ** 2,
    memory: new MemoryBudget(),
    quarantine: async (view, { dir }) => {
      const quarantine: Partial<OpenQuarantine> = {
        directories: { gitDir: "", objectDir: dir },
        receive: async (body, { maxPackBytes }) => {
          const whole = await body.peekWholePack(maxPackBytes, view.objectFormat);
          await body.drain(maxPackBytes);
          await work();
          return writePack(dir, whole ? [parsePack(whole.entries)] : []);
        },
        examine: async (updates) => {
          const refusals = new Map(lacking(view, dir, updates).map((update) => [update, missingObjects]));
          return { refusals, peeled: new Map(), lacksObjects: refusals.size > 0 };
        },
        disconnected: async (updates) => lacking(view, dir, updates).map(({ ref }) => ref),
      };
      return quarantine as OpenQuarantine;
    },
    checkTogether: async (view, { quarantineDir: dir, pushes }) => {
      await work();
      const pack = writePack(
        dir,
        pushes.flatMap((push) => (push.pack ? [parsePack(push.pack.entries)] : [])),
      );
      const refused = new Set(pushes.flatMap(({ commands }, at) => (lacking(view, dir, commands).length > 0 ? [at] : [])));
      return { pack, commands: pushes.flatMap(({ commands }) => commands), refused, complete: false };
    },
    packer: {
      merge: async ({ objectDir }: { readonly objectDir: string }, dir: string) => {
        await work();
        return writePack(dir, packsIn(objectDir));
      },
    } as unknown as Git["packer"],
  };
  return git as Git;
}
