// The command as one script with V8's bytecode for it, which saves a node two fifths of its start. Node 20 can cache no bytecode of
// ES modules. The bytecode fits only the Node that built it, so the npm package has none. Node 12 must be able to parse this file.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { setFlagsFromString } from "node:v8";
import { Script } from "node:vm";

const scriptUrl = new URL("../../dist/precompiled/main.js", import.meta.url);
/** Its value is a function of `require` and the script's URL. */
export const scriptFile = fileURLToPath(scriptUrl);
const bytecodeFile = `${scriptFile}.${process.version}-${process.arch}.bin`;

/** V8 compiles the source if it rejects the bytecode, as it does when NODE_OPTIONS changes one of its flags. */
const compile = (cachedData) => new Script(readFileSync(scriptFile, "utf8"), { filename: scriptFile, cachedData });

/** Writes the bytecode of all the script's functions. */
export function precompile() {
  setFlagsFromString("--no-lazy");
  const script = compile();
  setFlagsFromString("--lazy");
  writeFileSync(bytecodeFile, script.createCachedData());
}

export function isPrecompiled() {
  return existsSync(bytecodeFile);
}

export function runPrecompiled() {
  compile(readFileSync(bytecodeFile)).runInThisContext()(createRequire(scriptUrl), scriptUrl.href);
}
