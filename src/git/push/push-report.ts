import { CodedError, nextSlice } from "../../base/index.ts";
import type { RefResult, RefUpdate } from "../../refs/index.ts";
import { encodePktString } from "../protocol/pkt-line.ts";
import { sideBand } from "../protocol/side-band.ts";
import type { PushRequest } from "./push-request.ts";

/** The results of a push. */
export interface PushOutcome {
  /** Undefined if the objects were accepted. */
  readonly unpackError: string | undefined;
  /** In the order of the commands. */
  readonly results: readonly RefResult[];
}

/** How a push ended. */
export interface PushReport {
  /** The requested ref updates. */
  readonly changes: readonly RefUpdate[];
  /** Why each of these refs did not move, in the same order. Undefined if it did. */
  readonly reasons: readonly (string | undefined)[];
  /** Undefined if the outcome of every ref is known. */
  readonly error: unknown;
}

/** The reason reported for a ref that may or may not have been updated. */
export const unknownOutcome = "outcome unknown (fetch and compare)";

/** The error of a push whose outcome is unknown. */
export function outcomeUnknownError(): CodedError {
  return new CodedError("outcome_unknown", "some refs may have moved");
}

/** How a write ended. Never rejects. */
export async function reportOf(changes: readonly RefUpdate[], writing: Promise<readonly RefResult[]>): Promise<PushReport> {
  try {
    const results = await writing;
    const reasons = results.map((result) => (result.status === "ok" ? undefined : result.reason));
    return { changes, reasons, error: results.some(({ status }) => status === "unknown") ? outcomeUnknownError() : undefined };
  } catch (error) {
    return { changes, reasons: [], error };
  }
}

const reportChunkBytes = 256 * 1024;

/** The report on a push, in the form that the client's capabilities ask for. */
export async function* pushReport(request: PushRequest, outcome: PushOutcome): AsyncGenerator<Uint8Array, void, undefined> {
  const { capabilities } = request;
  const sideBanded = capabilities.has("side-band-64k");
  if (!capabilities.has("report-status") && !capabilities.has("report-status-v2")) return;
  const framed = (text: string) => (sideBanded ? sideBand(1, Buffer.from(text, "latin1")) : [Buffer.from(text, "latin1")]);
  let text = encodePktString(`unpack ${oneLine(outcome.unpackError ?? "ok")}\n`);
  for (const result of outcome.results) {
    text += encodePktString(result.status === "ok" ? `ok ${result.ref}\n` : `ng ${result.ref} ${oneLine(result.reason)}\n`);
    if (text.length < reportChunkBytes) continue;
    yield* framed(text);
    text = "";
    await nextSlice();
  }
  yield* framed(`${text}0000`);
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, " ").slice(0, 500);
}
