import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import ts from "typescript";
import { expect, test } from "vitest";
import { packageRoot } from "../../../src/base/index.ts";

const require = createRequire(import.meta.url);
const { exports, dependencies } = JSON.parse(readFileSync(join(packageRoot, "package.json"), "utf8")) as {
  exports: Readonly<Record<string, string | { readonly types: string }>>;
  dependencies: Readonly<Record<string, string>>;
};
const entries = Object.entries(exports).flatMap(([name, target]) => (typeof target === "string" ? [] : [[name, target.types] as const]));

/** Returns the modules that a file of declarations imports. */
function imports(file: string): string[] {
  return ts.preProcessFile(readFileSync(file, "utf8")).importedFiles.map(({ fileName }) => fileName);
}

/** Maps the packages that the declarations below `entry` import to one file that imports them. */
function packagesNamed(entry: string): Map<string, string> {
  const found = new Map<string, string>();
  const files = new Set([entry]);
  for (const file of files) {
    for (const name of imports(file)) {
      if (name.startsWith(".")) files.add(join(dirname(file), name.replace(/\.[jt]sx?$/, ".d.ts")));
      else if (!name.startsWith("node:")) found.set(name, file);
    }
  }
  return found;
}

function hasTypes(name: string): boolean {
  const folder = (require.resolve.paths(name) ?? []).map((path) => join(path, name)).find((path) => existsSync(join(path, "package.json")));
  if (folder === undefined) return false;
  const { types, typings } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as { types?: string; typings?: string };
  return (types ?? typings) !== undefined || existsSync(join(folder, "index.d.ts"));
}

/** Whether the types of a package come with it or from DefinitelyTyped, in a package that is installed as well. */
function isTyped(name: string): boolean {
  const types = `@types/${name}`;
  return hasTypes(name) || (dependencies[types] !== undefined && hasTypes(types));
}

// With `skipLibCheck: false`, a user's compiler reads all declarations, and finds only the packages that this one
// installs.
test.each(entries)("the types of %s import only packages that are installed with this one and have types", (_, declarations) => {
  const packages = packagesNamed(join(packageRoot, declarations));
  const wrong = [...packages].filter(([name]) => dependencies[name] === undefined || !isTyped(name));
  expect(wrong).toEqual([]);
});
