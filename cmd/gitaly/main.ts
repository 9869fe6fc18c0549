import { readFileSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline/promises";
import { decodeTextFile, setV8Flags, systemClock, systemRandom } from "../../src/base/index.ts";
import { type CliIo, runCli } from "../../src/cli/index.ts";
import { hasPassword, initialConfig, loadClientConfig, loadConfig, showConfig } from "../../src/config/index.ts";

const io: CliIo = {
  stdout: (text) => void process.stdout.write(text),
  stderr: (text) => void process.stderr.write(text),
  stdin: process.stdin,
  writeBytes: (to, bytes) => new Promise((resolve, reject) => process[to].write(bytes, (error) => (error ? reject(error) : resolve()))),
  isTerminal: process.stdin.isTTY === true && process.stdout.isTTY === true,
  ask: async (question) => {
    const lines = createInterface({ input: process.stdin, output: process.stdout });
    return lines.question(question).finally(() => lines.close());
  },
  env: process.env,
  cwd: process.cwd(),
  readFile: (path) => decodeTextFile(readFileSync(path)),
  createPrivateFile: (path, text) => writeFileSync(path, text, { flag: "wx", mode: 0o600, flush: true }),
  onStopSignal: (listener) => {
    process.on("SIGTERM", listener).on("SIGINT", listener);
    return { [Symbol.dispose]: () => void process.off("SIGTERM", listener).off("SIGINT", listener) };
  },
};

// The node must outlive a reader of its output that stops early, such as `head`.
process.stdout.on("error", () => {});
process.stderr.on("error", () => {});
// The node's modules load slowly, and most commands only talk to a node that runs already.
const server = () => import("../../src/server/index.ts");
// A top-level await could not be compiled into dist/precompiled.
const exited = runCli(process.argv.slice(2), io, {
  clock: systemClock,
  loadConfig,
  loadClientConfig,
  showConfig,
  initialConfig,
  hasPassword,
  createServer: async (config) => {
    const { createServer } = await server();
    // Once a flag has changed, Node has to compile its built-in modules from source.
    setV8Flags();
    const node = await createServer(config);
    // Without such a file, the signal ends the node as it ends most programs.
    if (config.audit.file !== undefined) process.on("SIGHUP", () => node.reopenLogs());
    return node;
  },
  runChecks: async function* (config) {
    yield* (await server()).runChecks(config);
  },
  watchDatabase: async (config) => (await server()).watchDatabase(config),
  rebuildCatalog: async (config, options, signal) => (await server()).rebuildCatalog(config, options, signal),
  copyStore: async (options, signal) => (await server()).copyStore(options, signal),
  openStoreReader: async (url, signal) => {
    const [{ openStoreReader }, { noMetrics }] = await Promise.all([
      import("../../src/storage/index.ts"),
      import("../../src/observability/index.ts"),
    ]);
    return await openStoreReader(url, { clock: systemClock, random: systemRandom, metrics: noMetrics }, signal);
  },
  activateStore: async (url, signal) => (await server()).activateStore(url, signal),
});
void exited.then((code) => process.stdout.write("", () => process.exit(code)));
