import { type Caller, CodedError, neverAborted, type RepositoryName } from "../base/index.ts";
import type { CreateOptions, Repositories } from "./repositories.ts";

export interface NewRepository {
  readonly repositories: Pick<Repositories, "create" | "open" | "remove">;
  readonly name: RepositoryName;
  readonly caller: Caller;
}

/**
 * Creates a repository and has `fill` write its content, the refs last. If that fails or the caller cancels, the repository is removed again,
 * unless it has refs: a concurrent call may have written them and reported success. Errors: those of `Repositories.create` and `fill`, `conflict`
 * if the repository stays for its refs, `outcome_unknown` if it cannot be removed.
 */
export async function createFilled(
  target: NewRepository,
  options: CreateOptions,
  fill: () => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  const { repositories, name, caller } = target;
  signal.throwIfAborted();
  // A cancelled create may still take effect, and nobody would know whose repository it is. The store's timeouts bound it.
  await repositories.create(name, options, neverAborted, caller);
  try {
    signal.throwIfAborted();
    await fill();
  } catch (cause) {
    const fields = { relativePath: name.relativePath };
    const isGone = await removeIfEmpty(target).catch((error: unknown) => {
      if (CodedError.is(error, "repository_not_found")) return true;
      const message = "the import failed and its incomplete repository could not be removed; remove it before you retry";
      throw new CodedError("outcome_unknown", message, fields, { cause });
    });
    throw isGone
      ? cause
      : new CodedError("conflict", "the import failed, but the repository has refs by now and was kept", fields, { cause });
  }
}

async function removeIfEmpty({ repositories, name, caller }: NewRepository): Promise<boolean> {
  {
    await using version = await repositories.open(name, neverAborted, { toWrite: true });
    for (const _ref of version.refs.withPrefix("refs/")) return false;
  }
  await repositories.remove(name, neverAborted, caller);
  return true;
}
