import { Readable } from "node:stream";
import { CodedError } from "../../base/index.ts";
import type { VersionView } from "../directories/version-view.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import { type ProgramOutput, runInteractive } from "../processes/run-interactive.ts";
import { encodePkt, flushPkt, PktReader } from "../protocol/pkt-line.ts";
import { untilAborted } from "../protocol/until-aborted.ts";

/** Git takes no more. */
const maxArguments = 64;
/** Each argument may be as long as a path. */
const maxRequestBytes = 320 * 1024;
/** Git also accepts abbreviated option names. */
const formatOption = /^--f(?:o(?:r(?:m(?:at?)?)?)?)?(?:=(.*))?$/s;
/** Any other format could run a program from the repository's configuration. */
const formats: readonly (string | undefined)[] = ["tar", "tgz", "tar.gz", "zip"];

/**
 * Reads the request of `git archive --remote`: the arguments for `git archive`. Errors: `invalid_argument` for an unsupported format,
 * `protocol_error`, `limit_exceeded`, those of `stdin`.
 */
export async function readArchiveRequest(stdin: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<Uint8Array> {
  const reader = new PktReader({ maxBytes: maxRequestBytes }, untilAborted(stdin, signal));
  const lines: Uint8Array[] = [];
  let isFormat = false;
  for (;;) {
    const pkt = await reader.next();
    if (pkt?.type !== "data") return Buffer.concat(pkt ? [...lines, flushPkt] : lines);
    if (lines.length === maxArguments)
      throw new CodedError("limit_exceeded", `an archive request may have at most ${maxArguments} arguments`);
    lines.push(encodePkt(pkt.payload));
    const argument = pkt.payload
      .toString("latin1")
      .replace(/^argument /, "")
      .replace(/\n$/, "");
    const option: readonly (string | undefined)[] | null = isFormat ? [argument, argument] : formatOption.exec(argument);
    isFormat = option !== null && option[1] === undefined;
    if (option && !isFormat && !formats.includes(option[1])) {
      throw new CodedError("invalid_argument", "the server makes archives in the formats tar, tar.gz and zip");
    }
  }
}

/** Serves `git archive --remote`. Errors: `git_failed`. */
export async function* uploadArchive(
  gate: ProcessGate,
  view: VersionView,
  request: Uint8Array,
  signal: AbortSignal,
): AsyncGenerator<ProgramOutput, void, undefined> {
  const directories = await view.snapshot(signal, { withRefs: true });
  const invocation = { command: "upload-archive", flags: [], operands: { path: directories.gitDir }, directories } as const;
  yield* runInteractive(gate, { invocation, stdin: Readable.from([request]).iterator() }, signal);
}
