import { appendFile, copyFile, link, readdir, rename, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { makeDir } from "../../base/index.ts";
import type { VersionDirs } from "../../git/index.ts";

/** Without this hook a ref update would succeed in the copy, and then be lost silently. */
const refuseRefUpdates = `#!/bin/sh
[ "$1" = prepared ] || exit 0
while read -r old new ref; do
  case $ref in
  refs/remotes/*) ;;
  refs/*)
    [ "$new" != "$(git rev-parse -q --verify "$ref")" ] || continue
    echo "$ref: a hook in a cluster cannot update refs directly; push to the repository's URL" >&2
    exit 1 ;;
  esac
done
`;

/**
 * Makes `gitDir` a self-contained bare repository with the content of a snapshot, from hard links. A clone of it needs nothing of the
 * cache. Git may run in it meanwhile: objects arrive before the refs that need them, and each file is replaced atomically.
 */
export async function linkRepository(snapshot: VersionDirs, gitDir: string): Promise<void> {
  if (!(await stat(join(gitDir, "config")).catch(() => undefined))) await initialize(snapshot, gitDir);
  const draft = join(gitDir, "link.tmp");
  await rm(draft, { force: true });
  await linkTree(join(snapshot.objectDir, "pack"), join(gitDir, "objects", "pack"), draft);
  for (const name of ["packed-refs", "HEAD"]) await linkFile(join(snapshot.gitDir, name), join(gitDir, name), draft);
  await linkTree(join(snapshot.gitDir, "refs"), join(gitDir, "refs"), draft);
}

async function initialize(snapshot: VersionDirs, gitDir: string): Promise<void> {
  const [hooksDir, draft] = [join(gitDir, "hooks"), join(gitDir, "config.tmp")];
  await makeDir(hooksDir);
  await writeFile(join(hooksDir, "reference-transaction"), refuseRefUpdates, { mode: 0o755 });
  await copyFile(join(snapshot.gitDir, "config"), draft);
  // The user's own git configuration may name another directory.
  await appendFile(draft, `[core]\n\thooksPath = ${JSON.stringify(hooksDir)}\n`);
  await rename(draft, join(gitDir, "config"));
}

async function linkTree(from: string, to: string, draft: string): Promise<void> {
  await makeDir(to);
  const [wanted, present] = await Promise.all([readdir(from, { withFileTypes: true }), readdir(to, { withFileTypes: true })]);
  const obsolete = new Map(present.map((entry) => [entry.name, entry]));
  // Git uses a pack as soon as it sees its index.
  wanted.sort((a, b) => Number(a.name.endsWith(".idx")) - Number(b.name.endsWith(".idx")));
  for (const entry of wanted) {
    const target = join(to, entry.name);
    if (obsolete.get(entry.name)?.isDirectory() === !entry.isDirectory()) await rm(target, { recursive: true });
    obsolete.delete(entry.name);
    await (entry.isDirectory() ? linkTree : linkFile)(join(from, entry.name), target, draft);
  }
  for (const name of obsolete.keys()) await rm(join(to, name), { recursive: true, force: true });
}

async function linkFile(from: string, to: string, draft: string): Promise<void> {
  const [source, target] = await Promise.all([stat(from, { bigint: true }), stat(to, { bigint: true }).catch(() => undefined)]);
  if (source.ino === target?.ino) return;
  await link(from, draft);
  await rename(draft, to);
}
