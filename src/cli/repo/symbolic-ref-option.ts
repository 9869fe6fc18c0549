import { UsageError } from "../errors.ts";

/** A symbolic ref as `--symbolic-ref` names it, in full names. */
export interface SymbolicRefOption {
  readonly name: string;
  /** "" removes the symbolic ref. */
  readonly target: string;
}

/** Reads `name=target`, where a short name is that of a branch. Errors: `UsageError`. */
export function checkSymbolicRef(text: string): SymbolicRefOption {
  const [, name, target = ""] = /^([^=]+)=(.*)$/.exec(text) ?? [];
  if (name === undefined) {
    throw new UsageError("--symbolic-ref needs a name and a target", "for example --symbolic-ref master=main; master= removes the name");
  }
  return { name: fullName(name), target: target === "" ? "" : fullName(target) };
}

function fullName(name: string): string {
  return name.startsWith("refs/") ? name : `refs/heads/${name}`;
}
