export type { CliConfigInput, CliDeps, CliIo, CliServer } from "./context.ts";
export { runCli } from "./run-cli.ts";
