import { type ByteString, type Caller, CodedError, type RepositoryName } from "../base/index.ts";
import { type BundleHeader, type OpenBundle, openBundle, type PushReport, pushOf } from "../git/index.ts";
import { defaultHead, maxRefTableBytes, type RefUpdate, type RefView, zeroOid } from "../refs/index.ts";
import { createFilled, type NewRepository } from "./create-filled.ts";
import { refBatches } from "./ref-batches.ts";
import type { CreateOptions, Repositories, RepositoryVersion } from "./repositories.ts";

interface BundleTarget extends NewRepository {
  readonly repositories: Repositories;
}

const branches = "refs/heads/";

/**
 * Gives the refs of a repository the values that a git bundle has for them, whatever they were; the other refs stay. That is a push, with its
 * limits, hooks and all checks but those of metadata, and it moves all refs or none, up to 100,000 at a time.
 * With `updatesHead`, HEAD names the branch that it names in the bundle, if that can be
 * told. Errors: those of `Repositories.write`, `invalid_argument` if this is no bundle, `failed_precondition` if the repository lacks what the
 * bundle builds on or refuses a ref, `outcome_unknown`.
 */
export async function fetchBundle(
  repositories: Repositories,
  name: RepositoryName,
  { bundle, updatesHead }: { readonly bundle: AsyncIterable<Uint8Array>; readonly updatesHead: boolean },
  signal: AbortSignal,
  caller: Caller,
): Promise<void> {
  await using base = await repositories.open(name, signal, { toWrite: true });
  const open = await openBundle(bundle, maxRefTableBytes);
  const head = updatesHead ? headOf(open, base.refs) : undefined;
  await push({ repositories, name, caller }, base, open, signal);
  if (head !== undefined) await repositories.setHead(name, head, signal, caller);
}

/** Creates a repository with all that a git bundle has. Errors: those of `createFilled` and `fetchBundle`. */
export async function createFromBundle(
  repositories: Repositories,
  name: RepositoryName,
  { bundle, expiresAtMs }: { readonly bundle: AsyncIterable<Uint8Array> } & Pick<CreateOptions, "expiresAtMs">,
  signal: AbortSignal,
  caller: Caller,
): Promise<void> {
  if (await repositories.exists(name, signal)) {
    throw new CodedError("repository_exists", "repository exists already", { relativePath: name.relativePath });
  }
  const open = await openBundle(bundle, maxRefTableBytes);
  const head = headOf(open);
  const options = { objectFormat: open.objectFormat, head: head ?? defaultHead, headChosen: head !== undefined };
  const target = { repositories, name, caller };
  const fill = async () => {
    await using base = await repositories.open(name, signal, { toWrite: true });
    await push(target, base, open, signal);
  };
  await createFilled(target, { ...options, ...(expiresAtMs !== undefined && { expiresAtMs }) }, fill, signal);
}

async function push(
  { repositories, name, caller }: BundleTarget,
  base: RepositoryVersion,
  open: OpenBundle,
  signal: AbortSignal,
): Promise<void> {
  const { refs, objectFormat, prerequisites, pack } = open;
  if (base.objectFormat !== objectFormat) {
    throw new CodedError("invalid_argument", "the bundle and the repository have ids of different formats", { objectFormat });
  }
  await checkPrerequisites(base, prerequisites, signal);
  const updates: RefUpdate[] = [];
  for (const [ref, newOid] of refs) {
    const oldOid = base.refs.get(ref)?.oid ?? zeroOid(objectFormat);
    if (ref !== "HEAD" && oldOid !== newOid) updates.push({ ref, oldOid, newOid });
  }
  // Clients expect that the whole bundle is read, even if it brings nothing new.
  if (updates.length === 0) for await (const _unread of pack) signal.throwIfAborted();
  for (const batch of refBatches({ updates, pack }, objectFormat)) {
    await using write = await repositories.write(name, signal, caller);
    const reports: PushReport[] = [];
    const options = { onReport: (report: PushReport) => void reports.push(report), isImport: true };
    for await (const _text of write.receivePack(pushOf(batch.updates, objectFormat, batch.pack), signal, options));
    for (const report of reports) checkReport(report, "bundle");
  }
}

async function checkPrerequisites(base: RepositoryVersion, oids: readonly string[], signal: AbortSignal): Promise<void> {
  for (const oid of oids) {
    if (await base.describeObject(oid, {}, signal)) continue;
    throw new CodedError("failed_precondition", "the repository lacks a commit on which the bundle builds", { oid });
  }
}

/** Throws unless all refs of an atomic import have moved. Errors: `failed_precondition`, that of the report. */
export function checkReport({ changes, reasons, error }: PushReport, source: "bundle" | "source"): void {
  if (error !== undefined) throw error;
  // In an atomic push, the others are refused because of one.
  const refused = reasons.findIndex((reason) => reason !== undefined && reason !== "atomic push failure");
  if (refused === -1) return;
  const reason = reasons[refused];
  throw new CodedError("failed_precondition", `the repository refuses a ref of the ${source}: ${reason}`, { ref: changes[refused]?.ref });
}

/** A bundle has only the commit of HEAD. The branch is found as `git clone` finds it: `main`, else `master`, else any branch with that commit. */
function headOf({ refs }: BundleHeader, others?: RefView): ByteString | undefined {
  const oid = refs.get("HEAD");
  if (oid === undefined) return undefined;
  const isIt = (name: ByteString) => name.startsWith(branches) && (refs.get(name) ?? others?.get(name)?.oid) === oid;
  for (const name of [defaultHead, "refs/heads/master", ...refs.keys()]) if (isIt(name)) return name;
  for (const { name } of others?.withPrefix(branches) ?? []) if (isIt(name)) return name;
  return undefined;
}
