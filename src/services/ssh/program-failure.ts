import { CodedError } from "../../base/index.ts";

/** The exit status of a program of git whose client made a mistake or left. */
const fatalStatus = 128;
const hungUp = "fatal: the remote end hung up unexpectedly";

/** A program's end as its user and the caller of the RPC see it. */
export interface ProgramFailure {
  readonly exitStatus: number;
  /** What the program would have written about it. Empty if it has written that. */
  readonly stderr: string;
  /** The error of the RPC, with Gitaly's words. */
  readonly error: CodedError;
}

/** Undefined if `error` is not about what the client and git said to each other. `program` is for example `upload-pack`. */
export function programFailure(program: string, error: unknown): ProgramFailure | undefined {
  if (CodedError.is(error, "protocol_error")) {
    const { clientText = error.message } = error.fields;
    const stderr = `fatal: ${clientText}`;
    return { exitStatus: fatalStatus, stderr: `${stderr}\n`, error: errorOf(program, fatalStatus, stderr) };
  }
  // A request that is too large fails again on a retry, so its user has to read why.
  if (CodedError.is(error, "limit_exceeded") && error.retryAfterMs === undefined) {
    return { exitStatus: fatalStatus, stderr: `fatal: ${error.message}\n`, error };
  }
  if (!CodedError.is(error, "git_failed")) return undefined;
  const { exitCode, stderr } = error.fields;
  const exitStatus = typeof exitCode === "number" ? exitCode : fatalStatus;
  return { exitStatus, stderr: "", error: errorOf(program, exitStatus, String(stderr ?? "")) };
}

function errorOf(program: string, exitStatus: number, stderr: string): CodedError {
  const isPush = program === "receive-pack";
  if (stderr === hungUp) {
    return new CodedError("cancelled", isPush ? "user canceled the push" : `running ${program}: user canceled the request`);
  }
  if (isPush) return new CodedError("internal", `cmd wait: exit status ${exitStatus}`, { stderr });
  const text = JSON.stringify(`${stderr}\n`);
  return new CodedError("internal", `running ${program}: cmd wait: exit status ${exitStatus}, stderr: ${text}`);
}
