import { join } from "node:path";
import { CodedError } from "../../base/index.ts";
import { isZeroOid, type LocalPack, type ObjectFormat, type RefUpdate } from "../../refs/index.ts";
import type { VersionView } from "../directories/version-view.ts";
import { PackIndex } from "../objects/pack-index.ts";
import type { Packer } from "../packing/packer.ts";
import { Connectivity } from "./connectivity.ts";
import { examineObjects } from "./examine-objects.ts";
import { PackIndexer } from "./index-pack.ts";
import { joinPacks, type WholePack } from "./join-packs.ts";
import { checkObjectLimits, checkTreeTips } from "./object-limits.ts";
import type { QuarantineDeps } from "./quarantine.ts";
import { BadPack } from "./unpack-problem.ts";

/** A batch of pushes to check. */
export interface CheckRequest {
  /** An empty private directory for their objects. */
  readonly quarantineDir: string;
  readonly pushes: readonly { readonly commands: readonly RefUpdate[]; readonly pack: WholePack }[];
  /** Whether the repository is known to contain every object that its objects reference. This makes the check cheaper. */
  readonly complete: boolean;
}

/** The objects of a checked batch. All of them are needed to make any of its pushes durable. */
export interface CheckedTogether {
  /** Undefined if the pushes bring no objects. */
  readonly pack: LocalPack | undefined;
  /** The commands of all pushes, with the peeled objects of annotated tags. */
  readonly commands: readonly RefUpdate[];
  /** The positions of the pushes that must not be accepted as they are. The others then need a new check without their objects. */
  readonly refused: ReadonlySet<number>;
  /** Whether the repository stays complete with these objects: it contains every object that its objects reference. */
  readonly complete: boolean;
}

/** See `Git.checkTogether`. */
export async function checkTogether(
  view: VersionView,
  { quarantineDir, pushes, complete }: CheckRequest,
  deps: QuarantineDeps & { readonly packer: Packer },
  signal: AbortSignal,
): Promise<CheckedTogether> {
  const snapshot = await view.snapshot(signal);
  const { objectFormat } = view;
  const indexer = new PackIndexer(quarantineDir, snapshot, deps.gate, deps.fsckFlags.strict);
  const { directories } = indexer;
  const nonEmptyPacks = pushes.map(({ pack }) => pack).filter(({ objectCount }) => objectCount > 0);
  await using connectivity = new Connectivity(deps.gate, directories);
  const indexed = await indexObjects(
    indexer,
    connectivity,
    nonEmptyPacks.length > 0 ? joinPacks(nonEmptyPacks, objectFormat) : undefined,
    complete,
    signal,
  );
  if (indexed.pack) {
    const objects = { directories, pack: indexed.pack, checks: "strict", holdsPermit: !indexed.linksExist } as const;
    await checkObjectLimits(view, objects, deps, signal).catch(failGroup);
  }
  const staysComplete = complete && indexed.linksExist;
  let { pack } = indexed;
  const owners = new Map<RefUpdate, number>();
  for (const [at, push] of pushes.entries()) for (const command of push.commands) if (!isZeroOid(command.newOid)) owners.set(command, at);
  const pushed = { directories, pack, connectivity: staysComplete ? undefined : connectivity };
  const { unfit, lacking, peeled, trees } = await examineObjects(view, pushed, [...owners.keys()], deps, signal);
  await checkTreeTips(view, directories, trees, deps, signal).catch(failGroup);
  const refused = new Set([...unfit.keys(), ...lacking].map((command) => owners.get(command) as number));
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
  indexer: PackIndexer,
  connectivity: Connectivity,
  joined: Uint8Array | undefined,
  complete: boolean,
  signal: AbortSignal,
): Promise<Indexed> {
  if (complete) {
    try {
      return { pack: joined && (await indexer.indexJoinedPack(joined, { followLinks: true }, signal)), linksExist: true };
    } catch (error) {
      // Two pushes may contain the same object. Git checks links only if there are no duplicates.
      if (!CodedError.is(error, "git_failed") || !/appears twice/.test(String(error.fields["stderr"]))) throw error;
    }
  }
  // Permits are granted in request order, so this child never waits for the other.
  const indexing = joined && indexer.indexJoinedPack(joined, { followLinks: false }, signal);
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
