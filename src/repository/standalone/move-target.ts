import { neverAborted } from "../../base/index.ts";
import type { DiskView } from "./disk-repository.ts";
import type { RefMoveTarget } from "./ref-move.ts";

/** Describes a repository to the code that moves its refs. */
export async function moveTarget(view: DiskView, relativePath: string, journalDir: string): Promise<RefMoveTarget> {
  return { snapshot: await view.snapshot(neverAborted), refStorage: view.config.refStorage, relativePath, journalDir };
}
