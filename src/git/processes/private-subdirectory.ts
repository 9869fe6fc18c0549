import { mkdir, mkdtemp } from "node:fs/promises";
import { join } from "node:path";

/** Makes a new directory whose name starts with `prefix`. It also makes `parent`, which a cleaner may have removed while the node runs. */
export async function privateSubdirectory(parent: string, prefix: string): Promise<string> {
  await mkdir(parent, { recursive: true, mode: 0o700 });
  return await mkdtemp(join(parent, prefix));
}
