import { CodedError } from "../../base/index.ts";

export interface SharedCatalogDeps {
  /** Why the catalog lacks what other nodes write, with the remedy; "" if all nodes share it. Default: they do. */
  readonly catalogConflict?: () => string;
}

/** For operations that would do only a part of their work without a shared catalog. Errors: `failed_precondition`. */
export function checkSharedCatalog({ catalogConflict }: SharedCatalogDeps): void {
  const conflict = catalogConflict?.() ?? "";
  if (conflict !== "") throw new CodedError("failed_precondition", conflict);
}
