import { join } from "node:path";
import type { DiffTreePool } from "./diffs/diff-tree-pool.ts";
import { type ScratchDeps, ScratchRepository } from "./directories/scratch-repository.ts";
import type { VersionDirs, VersionView } from "./directories/version-view.ts";
import type { Git } from "./git.ts";
import { objectIdOf } from "./objects/make-pack.ts";
import type { ObjectDraft } from "./objects/object-draft.ts";
import type { ReadCommand } from "./objects/read-command.ts";
import { usesObjectFormat } from "./processes/command-table.ts";
import { feed } from "./processes/feed.ts";
import type { GitDirectories } from "./processes/git-environment.ts";
import { type GitInvocation, gitFailed } from "./processes/process-gate.ts";

export interface CommandOutputDeps extends ScratchDeps {
  readonly diffs: DiffTreePool;
  readonly createDraft: Git["createDraft"];
}

/** Runs a command that reads `view` and yields its output. Errors: `git_failed` with the exit code, those of the gate. */
export async function* commandOutput(
  { gate, dir, diffs, createDraft }: CommandOutputDeps,
  view: VersionView,
  request: ReadCommand,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const pooled = await diffs.output(view, request, signal);
  if (pooled) return yield* pooled;
  const { command, flags, revisions = [], paths, input = "", withRefs = false, goodExits = [0], trees = [], draft } = request;
  const source = typeof input === "string" || input instanceof Uint8Array ? undefined : input[Symbol.asyncIterator]();
  try {
    // The input may come from another child, which must get its permit first.
    const first = await source?.next();
    const snapshot = await view.snapshot(signal, { withRefs });
    await using own = trees.length > 0 ? await createDraft(view.objectFormat) : undefined;
    for (const content of trees) await own?.add({ type: "tree", content });
    await using empty = usesObjectFormat(command)
      ? await ScratchRepository.create({ objectFormat: "sha1" }, { withRefs: false, isRemote: false }, { gate, dir }, signal)
      : undefined;
    const directories = empty?.directories ?? withDraft(snapshot, draft ?? own);
    const attributes = attributeSettings(view, request.attributesFile);
    await using child = await gate.start({ command, flags, operands: { revisions, paths }, directories, ...attributes }, signal);
    const feeding = source && first ? feed(after(first, source), child.stdin, child.exited) : undefined;
    if (!source) child.stdin.end(input);
    yield* child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>;
    const fed = await feeding;
    if (fed?.error !== undefined) throw fed.error;
    const exit = await child.exited;
    signal.throwIfAborted();
    if (exit.code === undefined || !goodExits.includes(exit.code)) throw gitFailed(command, exit);
  } finally {
    await source?.return?.();
  }
}

function attributeSettings(view: VersionView, file: string | undefined): Pick<GitInvocation, "attributesOid" | "config"> {
  if (file === undefined) return { attributesOid: view.refs.get(view.head)?.oid };
  // A tree's attributes take precedence over the file, and some versions of git default to HEAD's.
  const emptyTree = objectIdOf({ type: "tree", content: new Uint8Array() }, view.objectFormat);
  return { attributesOid: emptyTree, config: { "core.attributesFile": file } };
}

/** Git writes new objects into the first directory and reads from all. */
function withDraft(snapshot: VersionDirs, draft: Pick<ObjectDraft, "objectDir"> | undefined): GitDirectories {
  if (!draft) return snapshot;
  const { objectDir } = draft;
  const alternates = [snapshot.objectDir, ...(snapshot.alternates ?? [])];
  return { ...snapshot, objectDir, alternates, indexFile: join(objectDir, "index") };
}

async function* after(first: IteratorResult<Uint8Array>, rest: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  for (let item = first; !item.done; item = await rest.next()) yield item.value;
}
