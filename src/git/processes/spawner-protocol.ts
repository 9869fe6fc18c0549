import type { ChildExit, EndStage, SpawnRequest } from "./spawner.ts";

/** A message from the node to its spawn helper. The two connections before a `spawn` or `prepare` are the child's stdin and stdout. */
export type HelperRequest =
  | { readonly type: "spawn"; readonly id: number; readonly request: SpawnRequest; readonly wantsStderr: boolean }
  /** Starts a spare shell, which waits for the `run` with its id. */
  | { readonly type: "prepare"; readonly id: number }
  | { readonly type: "run"; readonly id: number; readonly script: string; readonly wantsStderr: boolean }
  | { readonly type: "end"; readonly id: number; readonly stage: EndStage };

/** A message from the helper to the node. */
export type HelperReport =
  | { readonly type: "ready" }
  | { readonly type: "started"; readonly id: number; readonly pid: number }
  | { readonly type: "stderr"; readonly id: number; readonly chunk: string }
  | { readonly type: "exited"; readonly id: number; readonly exit: Partial<ChildExit> };

/**
 * A shell that is started ahead of its request, so that the request does not wait for a fork. It reads its script from stdin. The child's
 * real stdin is descriptor 2, because Node makes only the first three blocking, and its stderr is 3.
 */
export const spareShell: SpawnRequest = { file: "/bin/sh", args: [], env: {}, cwd: "/" };

/** The script with which a spare shell does what `request` asks for. Undefined unless that is a plain `/bin/sh -c SCRIPT sh ARGS…`. */
export function spareShellScript({ file, args, env, cwd, background, mayLeavePrograms }: SpawnRequest): string | undefined {
  const [option, script, name, ...operands] = args;
  if (file !== spareShell.file || option !== "-c" || script === undefined || name !== "sh" || background || mayLeavePrograms)
    return undefined;
  const variables = Object.entries(env).map(([name, value]) => quote(`${name}=${value}`));
  const setup = `cd -P ${quote(cwd)} || exit 127; unset OLDPWD; ${variables.length > 0 ? `export ${variables.join(" ")}; ` : ""}`;
  // The shell reads the whole group before it runs any of it, so a script that is cut off does nothing.
  const group = `{ ${setup}set -- ${operands.map(quote).join(" ")}\n${script}\n} <&2 2>&3 3>&-\n`;
  return group.includes("\0") ? undefined : group;
}

function quote(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}
