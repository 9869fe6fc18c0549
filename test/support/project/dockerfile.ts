import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { cp, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { packageRoot } from "../../../src/base/index.ts";

const run = promisify(execFile);
const linesOf = (name: string) =>
  readFileSync(join(packageRoot, "docs", "deploy", name), "utf8")
    .replaceAll("\\\n", "")
    .split("\n")
    .filter((line) => line !== "" && !line.startsWith("#"));

/** The instructions of docs/deploy/Dockerfile. */
export const instructions = linesOf("Dockerfile").map((line) => {
  const [, name = "", value = ""] = /^(\w+) (.*)$/.exec(line) ?? [];
  return { name, value };
});

/** The value of an instruction in JSON form, such as ENTRYPOINT. */
export function execForm(wanted: string): string[] {
  return JSON.parse(instructions.find(({ name }) => name === wanted)?.value ?? "");
}

/** Copies the build context. The ignore file must exclude everything and then name what to include. */
async function copyContext(target: string): Promise<void> {
  const [first, ...included] = linesOf("Dockerfile.dockerignore");
  if (first !== "*" || !included.every((line) => /^![\w.-]+$/.test(line))) throw new Error("the ignore file has an unsupported pattern");
  for (const line of included) await cp(join(packageRoot, line.slice(1)), join(target, line.slice(1)), { recursive: true });
}

/**
 * Runs the Dockerfile without a container engine. Each stage gets a directory in `dir` as its root, and this machine's programs stand in
 * for those of the base image and its package manager. Returns the root of the last stage.
 */
export async function buildImage(dir: string, env: NodeJS.ProcessEnv): Promise<string> {
  let [root, cwd] = ["", ""];
  for (const { name, value } of instructions) {
    if (name === "FROM") {
      root = cwd = join(dir, / AS (\w+)$/.exec(value)?.[1] ?? "image");
      await mkdir(join(root, "usr", "local", "bin"), { recursive: true });
    } else if (name === "WORKDIR") {
      cwd = join(root, value);
      await mkdir(cwd, { recursive: true });
    } else if (name === "COPY" && value === ". .") {
      await copyContext(cwd);
    } else if (name === "COPY") {
      const [, stage, from = "", to = ""] = /^--from=(\w+) (\/\S+) (\/\S+)$/.exec(value) ?? [];
      if (stage === undefined) throw new Error(`unsupported: COPY ${value}`);
      await mkdir(join(root, to), { recursive: true });
      await run("cp", ["-a", `${join(dir, stage, from)}/.`, join(root, to)]);
    } else if (name === "RUN" && !value.startsWith("apt-get ")) {
      await run("sh", ["-c", value.replaceAll(" /", ` ${root}/`)], { cwd, env });
    }
  }
  return root;
}
