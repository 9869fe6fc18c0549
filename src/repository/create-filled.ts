import { type Caller, CodedError, neverAborted, type RepositoryName } from "../base/index.ts";
import type { CreateOptions, Repositories } from "./repositories.ts";

export interface NewRepository {
  readonly repositories: Pick<Repositories, "create" | "remove">;
  readonly name: RepositoryName;
  readonly caller: Caller;
}

/**
 * Creates a repository and has `fill` write its content. If that fails or the caller cancels, the repository is removed again. Errors: those of
 * `Repositories.create` and `fill`, `outcome_unknown` if the incomplete repository cannot be removed.
 */
export async function createFilled(
  { repositories, name, caller }: NewRepository,
  options: CreateOptions,
  fill: () => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  signal.throwIfAborted();
  // A cancelled create may still take effect, and nobody would know whose repository it is. The store's timeouts bound it.
  await repositories.create(name, options, neverAborted, caller);
  try {
    signal.throwIfAborted();
    await fill();
  } catch (cause) {
    await repositories.remove(name, neverAborted, caller).catch((error: unknown) => {
      if (CodedError.is(error, "repository_not_found")) return;
      const message = "the import failed and its incomplete repository could not be removed; remove it before you retry";
      throw new CodedError("outcome_unknown", message, { relativePath: name.relativePath }, { cause });
    });
    throw cause;
  }
}
