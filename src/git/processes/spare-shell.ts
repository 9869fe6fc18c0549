import type { SpawnRequest } from "./spawner.ts";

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
