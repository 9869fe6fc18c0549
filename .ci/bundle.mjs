// Joins the compiled command and the packages that it imports into dist/command. Node loads a few large files much faster than
// thousands of small ones. The libraries in dist/src import the installed packages. Also writes dist/precompiled.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { precompile, scriptFile } from "../cmd/gitaly/precompiled.js";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const manifestOf = (dir) => JSON.parse(readFileSync(join(root, dir, "package.json"), "utf8"));
const { optionalDependencies, peerDependencies } = manifestOf(".");
/** prom-client needs the tracing API in any case. */
const optional = Object.keys({ ...optionalDependencies, ...peerDependencies }).filter((name) => name !== "@opentelemetry/api");
/** They load native code or WebAssembly from their own directories. */
const withBinaries = ["bcrypt", "libpg-query", "pg-native"];

/** Node would scan an imported CommonJS package for its exports, which takes longer than loading it. */
const requireInsteadOfImport = {
  name: "require-instead-of-import",
  setup(bundler) {
    bundler.onResolve({ filter: new RegExp(`^(${withBinaries.join("|")})$`) }, ({ path, kind }) =>
      kind === "require-call" ? { path, external: true } : { path, namespace: "required" },
    );
    bundler.onLoad({ filter: /./, namespace: "required" }, ({ path }) => ({ contents: `module.exports = require("${path}");` }));
  },
};

const main = "dist/cmd/gitaly/main.js";
const common = {
  absWorkingDir: root,
  bundle: true,
  minifyWhitespace: true,
  lineLimit: 140,
  platform: "node",
  // The named exports of a CommonJS package are lost in a dynamic import.
  mainFields: ["module", "main"],
};

const { metafile } = await build({
  ...common,
  entryPoints: { main, "process-main": "dist/src/server/processes/process-main.js" },
  outdir: "dist/command",
  splitting: true,
  sourcemap: true,
  sourcesContent: false,
  metafile: true,
  format: "esm",
  external: optional,
  plugins: [requireInsteadOfImport],
  // CommonJS packages require Node's modules.
  banner: { js: 'import { createRequire as requireFrom } from "node:module"; const require = requireFrom(import.meta.url);' },
});

await build({
  ...common,
  entryPoints: [main],
  outfile: scriptFile,
  format: "cjs",
  external: [...optional, ...withBinaries],
  // A script that node:vm runs can import only with an experimental flag.
  supported: { "dynamic-import": false },
  define: { "import.meta.url": "importMetaUrl" },
  banner: { js: '(function (require, importMetaUrl) { "use strict";' },
  footer: { js: "})" },
});
precompile();

const packages = new Set(Object.keys(metafile.inputs).flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []));
const notices = [...packages].sort().map((dir) => {
  const { name, version, license } = manifestOf(dir);
  const files = readdirSync(join(root, dir)).filter((file) => /^(licen[cs]e|notice)(-\w+)?(\.(md|txt))?$/i.test(file));
  return [`${name} ${version} (${license})`, ...files.map((file) => readFileSync(join(root, dir, file), "utf8"))].join("\n\n");
});
writeFileSync(join(root, "dist", "command", "LICENSES.txt"), notices.join(`\n${"-".repeat(80)}\n`));
