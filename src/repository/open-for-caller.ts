import { checkRepositoryId, type KnownRepository, type RequestedRepository } from "../base/index.ts";
import type { RequestContext } from "../policy/admission/index.ts";
import type { OpenOptions, Repositories, RepositoryWrite } from "./repositories.ts";
import type { RepositoryVersion } from "./repository-version.ts";

interface OpenDeps {
  readonly repositories: () => Repositories;
}

/** The context of a request. Callers inside the node need only a signal. */
export type OpenContext = Pick<RequestContext, "signal"> & Partial<RequestContext>;

/**
 * Opens a repository for a request. During an outage of the object store that may be a stale version, never older than the caller accepts.
 * `toWrite` is for the ref advertisement before a push. Errors: those of `Repositories.open`; `permission_denied` if the repository has another id than `name`.
 */
export async function openForRead(
  { repositories }: OpenDeps,
  name: KnownRepository & RequestedRepository,
  context: OpenContext,
  { toWrite = false }: Pick<OpenOptions, "toWrite"> = {},
): Promise<RepositoryVersion> {
  const options = { toWrite, toAdvertise: toWrite, maxStaleMs: context.maxStalenessMs, quarantine: name.quarantine };
  const version = await repositories().open(name, context.signal, options);
  if (name.id !== undefined) await checkId(name, version, version, context);
  context.onOpen?.(version);
  return version;
}

/** Begins a write for a request. Errors: those of `openForRead`. */
export async function openForWrite({ repositories }: OpenDeps, name: KnownRepository, context: OpenContext): Promise<RepositoryWrite> {
  const write = await repositories().write(name, context.signal, context.caller);
  if (name.id !== undefined) await checkId(name, write.base, write, context);
  return write;
}

/** Closes what was opened if it belongs to another repository than the caller may open. */
async function checkId(name: KnownRepository, version: RepositoryVersion, opened: AsyncDisposable, context: OpenContext): Promise<void> {
  try {
    checkRepositoryId(name, version.repoId ?? "");
  } catch (error) {
    context.onDenied?.(error);
    await opened[Symbol.asyncDispose]();
    throw error;
  }
}
