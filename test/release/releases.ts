import { readdirSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../src/base/index.ts";

const frozen = join(packageRoot, "test", "release", "frozen");

/** Each release, with the directory of its surface, its proto descriptors and the programs written for it. Nothing there ever changes. */
export const releases = readdirSync(frozen).map((name) => ({ name, dir: join(frozen, name) }));
