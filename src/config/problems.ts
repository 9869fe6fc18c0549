import { CodedError } from "../base/index.ts";

/** One problem of the configuration. */
export interface Problem {
  readonly code: "bad_config" | "not_built_yet";
  /** `FILE:LINE`, `environment` or `command line`; empty if the problem has no single location. */
  readonly where: string;
  /** The key, environment name or flag as the user wrote it. */
  readonly name: string;
  readonly message: string;
}

/**
 * Combines all problems in one error, whose field `problems` lists them. Its code is `not_built_yet` if all problems have that code, else
 * `bad_config`.
 */
export function configError(problems: readonly Problem[]): CodedError {
  const code = problems.every((problem) => problem.code === "not_built_yet") ? "not_built_yet" : "bad_config";
  const message = code === "not_built_yet" ? "the configuration asks for what is not built yet" : "the configuration is wrong";
  return new CodedError(code, message, { problems: [...problems].sort((a, b) => lineOf(a) - lineOf(b)) });
}

/** Problems of the file come first, in its order. */
function lineOf({ where }: Problem): number {
  const line = /:(\d+)$/.exec(where)?.[1];
  return line === undefined ? Number.MAX_SAFE_INTEGER : Number(line);
}
