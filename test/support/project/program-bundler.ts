import { symlinkSync } from "node:fs";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { context, type Loader, type Plugin } from "esbuild";
import { packageRoot } from "../../../src/base/index.ts";
import { tempDir } from "../base/temp-dir.ts";

export interface ProgramBundler extends AsyncDisposable {
  /** Writes the program to one file, which replaces the previous one, and returns its path. `texts` stand in for source files, by path. */
  bundle(texts?: ReadonlyMap<string, string>): Promise<string>;
}

/** For a TypeScript program that a test starts many times: a bundle starts several times faster than through a loader. */
export async function openBundler(program: URL): Promise<ProgramBundler> {
  const dir = await tempDir();
  symlinkSync(join(packageRoot, "node_modules"), join(dir.path, "node_modules"));
  const outfile = join(dir.path, "program.mjs");
  let replaced: ReadonlyMap<string, string> | undefined;
  const replace: Plugin = {
    name: "replace",
    setup(build) {
      build.onLoad({ filter: /\.tsx?$/ }, ({ path }) => {
        const contents = replaced?.get(path);
        return contents === undefined ? undefined : { contents, loader: extname(path).slice(1) as Loader };
      });
    },
  };
  const bundler = await context({
    entryPoints: [fileURLToPath(program)],
    outfile,
    bundle: true,
    packages: "external",
    format: "esm",
    platform: "node",
    target: `node${process.versions.node}`,
    // The sources find the package's root from their own location.
    define: { "import.meta.url": JSON.stringify(program.href) },
    plugins: [replace],
  });
  return {
    bundle: async (texts) => {
      replaced = texts;
      await bundler.rebuild();
      return outfile;
    },
    [Symbol.asyncDispose]: async () => {
      await bundler.dispose();
      await dir[Symbol.asyncDispose]();
    },
  };
}
