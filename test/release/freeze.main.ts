// Records the public surface of a release: tsx test/release/freeze.main.ts CHECKOUT NAME. A release's record is written once.
import { constants, copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { packageRoot } from "../../src/base/index.ts";
import { formatSurface } from "./surface/graph.ts";
import { readSurface } from "./surface/read-surface.ts";

const [checkout, name] = process.argv.slice(2);
if (checkout === undefined || name === undefined) throw new Error("usage: freeze.main.ts CHECKOUT NAME");
const surface = await readSurface(resolve(checkout));
const dir = join(packageRoot, "test", "release", "frozen", name);
mkdirSync(dir, { recursive: true });
writeFileSync(join(dir, "surface.json"), formatSurface(surface), { flag: "wx" });
copyFileSync(join(checkout, "proto", "descriptors.binpb"), join(dir, "descriptors.binpb"), constants.COPYFILE_EXCL);
