import { CodedError } from "../../../base/index.ts";

/** Git's exit status for a fatal error, such as a client's protocol error or disconnect. */
const fatalStatus = 128;
const hungUp = "fatal: the remote end hung up unexpectedly";

/** A git process's failure, as the SSH user and the RPC's caller see it. */
export interface ProgramFailure {
  readonly exitStatus: number;
  /** What git would have written to stderr. Empty if git has written it itself. */
  readonly stderr: string;
  /** The RPC's error, in Gitaly's wording. */
  readonly error: CodedError;
}

/** Undefined unless `error` is a protocol error or a git failure. `program` is for example `upload-pack`. */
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
