import { expect } from "vitest";
import type { ReadyFacts } from "../support/server/gitaly-process.ts";
import type { UserProject } from "./user-project.ts";

export const installTimeoutMs = 900_000;

export async function expectExportsToLoad(project: UserProject, node: string): Promise<void> {
  const names = { "": "createServer", "/client": "GitalyClient", "/db": "classify", "/gossip": "createMember", "/ring": "Ring" };
  const program = Object.entries(names).map(([path, name]) => `console.log(typeof (await import("gitaly-gossip${path}")).${name});`);
  expect(await project.run(node, "--input-type=module", "-e", program.join(""))).toEqual({ stdout: "function\n".repeat(5), stderr: "" });
}

/** Pushes the project's `source.git` through one node, and clones it through another. */
export async function expectRoundTrip(project: UserProject, pushTo: ReadyFacts, cloneFrom: ReadyFacts): Promise<void> {
  const userGit = async (...args: string[]) => (await project.run("git", ...args)).stdout;
  const clone = `clone-${pushTo.pid}`;
  await project.run(project.command, "repo", "create", "project.git", "--addr", `http://${pushTo.grpc}`);
  await userGit("-C", "source.git", "push", `http://${pushTo.http}/project.git`, "main");
  await userGit("clone", `http://${cloneFrom.http}/project.git`, clone);
  await userGit("-C", clone, "fsck");
  expect(await userGit("-C", clone, "rev-list", "HEAD")).toBe(await userGit("-C", "source.git", "rev-list", "main"));
  // The list comes from the embedded PostgreSQL, which starts in the background.
  await expect
    .poll(async () => (await project.run(project.command, "repo", "list", "--addr", `http://${cloneFrom.grpc}`)).stdout)
    .toContain("project.git");
}
