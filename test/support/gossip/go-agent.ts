import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { packageRoot } from "../../../src/base/index.ts";
import { JsonAgent } from "./json-agent.ts";

/** The result of building the agent of Go's memberlist. */
export interface GoAgentBuild {
  /** The reason for a missing agent. */
  readonly missing?: string;
  /** True if the agent is missing although Go is installed and the peers' tests must run. */
  readonly failed: boolean;
  /** False for an old memberlist, which does not support labels. */
  readonly labels: boolean;
}

const executable = join(packageRoot, "node_modules", ".cache", "gitaly-gossip", "memberlist-agent");
/** The build's exit status if Go is not installed. */
const noGoStatus = 3;
let built: GoAgentBuild | undefined;

/** Builds the agent once per process. Earlier builds are reused. If the agent is missing, `suite` prints the reason. */
export function buildGoAgent(suite?: string): GoAgentBuild {
  built ??= build();
  if (suite !== undefined && built.missing !== undefined) {
    process.stdout.write(`${suite}: ${built.failed ? "failed" : "skipped"}: ${built.missing}\n`);
  }
  return built;
}

function build(): GoAgentBuild {
  const { status, stdout, stderr } = spawnSync(join(packageRoot, ".ci", "memberlist-agent"), [executable], {
    encoding: "utf8",
    timeout: 280_000,
  });
  if (status === 0) return { failed: false, labels: stdout.trim() === "module" };
  const required = process.env["CI"] !== undefined && process.env["GITALY_TEST_PEERS"] === "1";
  const missing = `the memberlist agent cannot be built: ${stderr.trim().slice(-2000)}`;
  return { missing, failed: required && status !== noGoStatus, labels: false };
}

/** Starts a process with Go members. Throws if {@link buildGoAgent} found no agent. */
export function startGoAgent(): JsonAgent {
  const { missing } = buildGoAgent();
  if (missing !== undefined) throw new Error(missing);
  return new JsonAgent(executable);
}
