import type { LoadBalancer } from "../../db/index.ts";
import type { StoredName } from "./repository-source.ts";

/** A repository, by its path or by the store's name for it. */
export type RepositoryKey = StoredName | { readonly path: string };

const insertText = `
  INSERT INTO gitaly.unreadable (name, is_path) SELECT * FROM unnest($1::text[], $2::boolean[]) ORDER BY 1
  ON CONFLICT (name) DO NOTHING`;

const pageText = "SELECT name, is_path FROM gitaly.unreadable WHERE name > $1 ORDER BY name LIMIT $2";

const deleteText = "DELETE FROM gitaly.unreadable WHERE name = ANY($1::text[])";

/** The path, if it is known. */
export function nameOf(repository: RepositoryKey): string {
  return "encodedPath" in repository ? (repository.path ?? repository.encodedPath) : repository.path;
}

/** Records repositories that a comparison could not read. Their repair may leave no change mark, so later comparisons retry them. */
export async function noteUnreadable(database: LoadBalancer, repositories: readonly RepositoryKey[], signal: AbortSignal): Promise<void> {
  if (repositories.length === 0) return;
  await database.query(insertText, [repositories.map(nameOf), repositories.map(({ path }) => path !== undefined)], { signal });
}

/** Reads the repositories to retry from the primary, in the order of their names. */
export async function unreadableAfter(database: LoadBalancer, after: string, limit: number, signal: AbortSignal): Promise<RepositoryKey[]> {
  const { rows } = await database.usePrimary(() =>
    database.query<{ name: string; is_path: boolean }>(pageText, [after, limit], { signal }),
  );
  return rows.map(({ name, is_path }) => (is_path ? { path: name } : { encodedPath: name, path: undefined }));
}

/** Records that repositories have been compared. */
export async function forgetUnreadable(database: LoadBalancer, repositories: readonly RepositoryKey[], signal: AbortSignal): Promise<void> {
  if (repositories.length > 0) await database.query(deleteText, [repositories.map(nameOf)], { signal });
}
