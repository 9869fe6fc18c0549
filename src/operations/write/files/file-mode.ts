/** Whether a tree entry is a file, and neither a symlink, a directory nor a submodule. */
export function isRegularFile(mode: number): boolean {
  return (mode & 0o170000) === 0o100000;
}
