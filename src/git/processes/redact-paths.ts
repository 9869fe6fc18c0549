import type { GitDirectories } from "./git-environment.ts";

/** A quoted text or a word that starts with a slash. Ref names and paths inside trees never start with a slash. */
const absolutePath = /(?<=')\/[^'\n]*(?=')|(?<![\w./~+-])\/[^\s'"`,;:()]+/g;

/** Replaces every absolute path in `text` by "[path]", so that clients do not see paths of this machine. */
export function withoutLocalPaths(text: string, directories: GitDirectories): string {
  const known = [directories.gitDir, directories.objectDir, ...(directories.alternates ?? [])].sort((a, b) => b.length - a.length);
  let shortened = text;
  // The pattern stops at a space, which these directories may have in their names.
  for (const dir of known) shortened = shortened.replaceAll(Buffer.from(dir).toString("latin1"), "/.");
  return shortened.replace(absolutePath, "[path]");
}
