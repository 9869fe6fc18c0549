import { join } from "node:path";
import { CodedError } from "../../base/index.ts";
import { isZeroOid, type LocalPack, type ObjectFormat, type RefUpdate } from "../../refs/index.ts";
import type { CheckedTogether, CheckRequest, SmallPush } from "../git.ts";
import { PackIndex } from "../objects/pack-index.ts";
import type { Packer } from "../packing/packer.ts";
import type { RepositoryView } from "../repository-view.ts";
import { Connectivity } from "./connectivity.ts";
import { examineObjects } from "./examine-objects.ts";
import { joinPacks } from "./join-packs.ts";
import { checkObjectLimits, checkTreeTips, type ObjectLimitsDeps } from "./object-limits.ts";
import { Quarantine, type QuarantineDeps } from "./quarantine.ts";
import { BadPack } from "./unpack-problem.ts";

export interface CheckTogetherDeps extends QuarantineDeps, ObjectLimitsDeps {
  readonly packer: Packer;
  readonly maxNewObjectBytes: number | undefined;
}

/** See `Git.checkTogether`. */
export async function checkTogether(
  view: RepositoryView,
  { quarantineDir, pushes, complete }: CheckRequest,
  deps: CheckTogetherDeps,
  signal: AbortSignal,
): Promise<CheckedTogether> {
  const snapshot = await view.snapshot(signal);
  const { objectFormat } = view;
  const quarantine = new Quarantine(quarantineDir, snapshot, deps);
  const { directories } = quarantine;
  const nonEmptyPacks = pushes.map(({ pack }) => pack).filter(({ objectCount }) => objectCount > 0);
  await using connectivity = new Connectivity(deps.gate, directories);
  const indexed = await indexObjects(
    quarantine,
    connectivity,
    nonEmptyPacks.length > 0 ? joinPacks(nonEmptyPacks, objectFormat) : undefined,
    complete,
    signal,
  );
  if (indexed.pack) {
    const objects = {
      directories,
      pack: indexed.pack,
      isImport: false,
      holdsPermit: !indexed.linksExist,
      maxNewObjectBytes: deps.maxNewObjectBytes,
    } as const;
    await checkObjectLimits(view, objects, deps, signal).catch(failGroup);
  }
  const staysComplete = complete && indexed.linksExist;
  let { pack } = indexed;
  const owners = new Map<RefUpdate, SmallPush>();
  for (const push of pushes) for (const command of push.commands) if (!isZeroOid(command.newOid)) owners.set(command, push);
  const pushed = { directories, pack, connectivity: staysComplete ? undefined : connectivity };
  const { unfit, lacking, peeled, trees } = await examineObjects(view, pushed, [...owners.keys()], deps, signal);
  await checkTreeTips(view, directories, trees, deps, signal).catch(failGroup);
  const refused = new Set([...unfit.keys(), ...lacking].map((command) => owners.get(command) as SmallPush));
  const commands = pushes.flatMap((push) => push.commands).map((command) => withPeeled(command, peeled.get(command.newOid)));
  const duplicates = pack && !indexed.linksExist && refused.size === 0 ? await countDuplicates(pack, objectFormat) : 0;
  if (pack && duplicates > 0) {
    // `git verify-pack` refuses a pack that has an object twice.
    const source = { ...snapshot, objectDir: directories.objectDir, objectFormat, objectCount: pack.objectCount - duplicates };
    pack = await deps.packer.merge(source, join(quarantineDir, "merged"), signal, "normal");
  }
  return { pack, commands, refused, complete: staysComplete };
}

/** The client at fault gets the reason when its push is served alone. */
function failGroup(cause: unknown): never {
  if (!(cause instanceof BadPack)) throw cause;
  throw new CodedError("git_failed", "pushes that exceed a limit cannot be checked together", {}, { cause });
}

interface Indexed {
  /** Undefined if there are no objects. */
  readonly pack: LocalPack | undefined;
  /** Whether every object that the pack's objects reference is known to exist. */
  readonly linksExist: boolean;
}

async function indexObjects(
  quarantine: Quarantine,
  connectivity: Connectivity,
  joined: Uint8Array | undefined,
  complete: boolean,
  signal: AbortSignal,
): Promise<Indexed> {
  if (complete) {
    try {
      return { pack: joined && (await quarantine.indexJoinedPack(joined, { followLinks: true }, signal)), linksExist: true };
    } catch (error) {
      // Two pushes may contain the same object. Git checks links only if there are no duplicates.
      if (!CodedError.is(error, "git_failed") || !/appears twice/.test(String(error.fields["stderr"]))) throw error;
    }
  }
  // Permits are granted in request order, so this child never waits for the other.
  const indexing = joined && quarantine.indexJoinedPack(joined, { followLinks: false }, signal);
  connectivity.startEarly(signal);
  return { pack: await indexing, linksExist: false };
}

async function countDuplicates(pack: LocalPack, objectFormat: ObjectFormat): Promise<number> {
  await using index = await PackIndex.open(pack, objectFormat);
  return await index.countDuplicates();
}

function withPeeled(command: RefUpdate, peeledOid: string | undefined): RefUpdate {
  return peeledOid === undefined ? command : { ...command, peeledOid };
}
