import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { CodedError } from "../../../base/index.ts";
import { checkSignature, commitObject, type Signature } from "../commit-object.ts";
import type { Draft } from "../draft.ts";
import { mergeTrees } from "../merges/merge-trees.ts";
import { type MailedPatch, readPatches } from "./read-patches.ts";

/** A patch of a series does not apply. */
export class PatchRefused extends CodedError {
  /** Its 1-based position in the series. */
  readonly at: number;
  /** The first line of its message. */
  readonly subject: string;

  constructor(at: number, { message }: MailedPatch) {
    super("failed_precondition", "a patch does not apply", { at });
    this.at = at;
    this.subject = message.toString("utf8").split("\n", 1)[0] as string;
  }
}

/**
 * Commits each patch in `mails`, as `git am --3way` would, but without a work tree. Returns the id of the last commit. Errors:
 * `PatchRefused`, `git_failed`, and `invalid_argument` for input that is not a patch.
 */
export async function applyPatches(
  draft: Draft,
  { onto, committer, mails }: { readonly onto: string; readonly committer: Signature; readonly mails: AsyncIterable<Uint8Array> },
  signal: AbortSignal,
): Promise<string> {
  const index = new Index(draft, signal);
  let tip = onto;
  let tree = await index.read(`${onto}^{tree}`);
  let at = 0;
  for await (const patch of readPatches(draft, mails, signal)) {
    at++;
    if ((await stat(patch.file)).size === 0) throw new CodedError("invalid_argument", "a patch is empty", { at });
    tree = await applyOne(draft, index, { tree, patch, at }, signal);
    const author = { name: patch.name, email: patch.email, date: patch.date ?? committer.date };
    checkSignature(author);
    tip = await draft.add(commitObject({ tree, parents: [tip], author, committer, message: patch.message }));
  }
  return tip;
}

/** Returns the id of the new tree. */
async function applyOne(
  draft: Draft,
  index: Index,
  { tree, patch, at }: { readonly tree: string; readonly patch: MailedPatch; readonly at: number },
  signal: AbortSignal,
): Promise<string> {
  if (await index.apply(patch.file)) return await index.write();
  // Three-way fallback: the files may have changed or moved since the patch was made. It names their preimage blobs, which the repository
  // may have.
  if (!(await index.buildFakeAncestor(patch.file))) throw new PatchRefused(at, patch);
  const base = await index.write();
  if (!(await index.apply(patch.file))) throw new PatchRefused(at, patch);
  const merged = await mergeTrees(draft, { base, ours: tree, theirs: await index.write() }, signal);
  if (!merged.isClean) throw new PatchRefused(at, patch);
  return await index.read(merged.tree);
}

/** The index of a draft, used instead of a work tree. */
class Index {
  readonly #draft: Draft;
  readonly #signal: AbortSignal;

  constructor(draft: Draft, signal: AbortSignal) {
    this.#draft = draft;
    this.#signal = signal;
  }

  /** Fills the index with the files of a tree and returns the id of the tree. */
  async read(tree: string): Promise<string> {
    await this.#run({ command: "read-tree", flags: [], revisions: [tree] });
    return await this.write();
  }

  async write(): Promise<string> {
    return (await this.#run({ command: "write-tree", flags: [] })).trim();
  }

  /** Returns whether the patch applies. If not, the index is unchanged. */
  async apply(patch: string): Promise<boolean> {
    return await this.#tryApply(["--cached"], patch);
  }

  /** Fills the index with the patch's preimages. False if the repository lacks some. */
  async buildFakeAncestor(patch: string): Promise<boolean> {
    return await this.#tryApply([`--build-fake-ancestor=${join(this.#draft.dir, "index")}`], patch);
  }

  async #tryApply(flags: readonly string[], patch: string): Promise<boolean> {
    try {
      await this.#run({ command: "apply", flags, input: createReadStream(patch) });
      return true;
    } catch (error) {
      if (CodedError.is(error, "git_failed") && error.fields["exitCode"] !== undefined) return false;
      throw error;
    }
  }

  async #run(command: Parameters<Draft["output"]>[0]): Promise<string> {
    return (await this.#draft.read(command, this.#signal)).toString("latin1");
  }
}
