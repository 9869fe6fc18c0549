import { CodedError } from "../../base/index.ts";
import type { MemberView, SettingConflict } from "../../routing/index.ts";
import type { DecidedRing } from "./ring-settings.ts";

/** The settings that all nodes of a cluster must share, as one node announces them. What it does not know yet is undefined. */
export interface SharedSettings extends DecidedRing {
  /** The id in its database, or {@link noDatabase}. */
  readonly databaseId?: string | undefined;
  readonly storageName?: string | undefined;
}

/** The database id of a node that knows no database. */
export const noDatabase = "00";

const maxListedNames = 3;

/** The settings in which a member differs from this node. */
export function conflictsBetween(own: SharedSettings, theirs: SharedSettings): SettingConflict[] {
  const database = (id: string | undefined) => (id === noDatabase ? "none" : id);
  const pairs = [
    ["cluster.replicas", theirs.replicas, own.replicas],
    ["cluster.hash_seed", theirs.hashSeed, own.hashSeed],
    ["cluster.storage_name", theirs.storageName, own.storageName],
    ["database", database(theirs.databaseId), database(own.databaseId)],
  ] as const;
  return pairs
    .filter(([, their, our]) => their !== undefined && our !== undefined && their !== our)
    .map(([setting, their, our]) => ({ setting, theirs: String(their), ours: String(our) }));
}

/** Describes the members whose ring settings differ from this node's, with the remedy. */
export function ringConflicts({ members }: MemberView): string[] {
  return members.flatMap(({ name, conflicts = [] }) =>
    conflicts
      .filter(({ setting }) => setting !== "database")
      .map(
        ({ setting, theirs, ours }) =>
          `${setting} is ${theirs} on ${name} and ${ours} here, so the rings differ; set the same on every node`,
      ),
  );
}

/** Why this node's catalog is incomplete, with the remedy; "" if all live members use its database. */
export function databaseConflict({ members }: MemberView): string {
  const names = members.filter(({ conflicts }) => conflicts?.some(({ setting }) => setting === "database")).map(({ name }) => name);
  if (names.length === 0) return "";
  const more = names.length > maxListedNames ? ` and ${names.length - maxListedNames} more` : "";
  return `this node does not share its database with ${names.slice(0, maxListedNames).join(", ")}${more}; set database.url to the same PostgreSQL database on every node`;
}

/** Errors: `cluster_mismatch` if a member serves the storage under another name, so that each would refuse the other's calls. */
export function checkStorageName(own: string, { node, storageName }: { readonly node: string; readonly storageName: string }): void {
  if (storageName === own) return;
  const fields = { node, theirs: storageName, ours: own };
  throw new CodedError("cluster_mismatch", "cluster.storage_name differs from that of a member; set the same on every node", fields);
}
