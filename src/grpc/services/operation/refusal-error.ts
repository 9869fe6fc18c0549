import { CodedError } from "../../../base/index.ts";
import type { AccessCheckError } from "../../../proto/gen/gitaly/AccessCheckError.ts";
import type { CustomHookError } from "../../../proto/gen/gitaly/CustomHookError.ts";
import { HooksRefused, RefRefused } from "../../../repository/index.ts";
import { DetailedError } from "../../server/index.ts";
import { refProblemTexts } from "../ref-problem-texts.ts";

/** How an RPC formats the error for a rejected ref update. */
interface RefusalFormat {
  /** The full name of the RPC's error detail type. */
  readonly type?: string;
  /** Message prefixes, by the source of the rejection. Without `gitlab` or `hook`, such a rejection is an internal error, as in Gitaly. */
  readonly gitlab?: string;
  readonly hook?: string;
  readonly ref?: string;
  readonly others?: string;
  /** Whether the message omits the hook phase. */
  readonly isBare?: boolean;
  /** Whether the error detail has a field for the rejected update. Some RPCs omit the ref's name. */
  readonly hasUpdate?: boolean | "without name";
  /** The code for a rejected ref update. Default: `failed_precondition`. */
  readonly refCode?: "failed_precondition" | "internal";
}

/** Clients reject large trailers, so a hook's stdout and stderr are each truncated to this size in error details. */
const maxStreamBytes = 1536;

/** Converts an error of `pushRef` to the RPC's error. Other errors pass unchanged. `userId` is the user's GitLab id. */
export function toRefusalError(error: unknown, format: RefusalFormat, userId = ""): unknown {
  if (error instanceof RefRefused) return refUpdateError(error, format);
  if (!(error instanceof HooksRefused)) return error;
  const { refusal, fields } = error;
  const text = hookText(error);
  const full = `running ${refusal.moment} hooks: ${text}`;
  const { type = "", gitlab, hook, others = "", isBare } = format;
  const short = isBare ? text : full;
  if (refusal.by === "busy gitlab") return new CodedError("limit_exceeded", `${others}${full}`, fields);
  if (refusal.by === "gitlab" && gitlab !== undefined) {
    return new DetailedError(
      "permission_denied",
      `${gitlab}${short}`,
      { type, message: { accessCheck: accessCheckOf(error, userId) } },
      fields,
    );
  }
  if (refusal.by === "hook" && hook !== undefined) {
    return refusedByHook(error, { type, text: `${hook}${short}` });
  }
  return new CodedError("internal", `${others}${full}`, fields);
}

/** The error with the message `text` whose details have the output of the hook. */
export function refusedByHook(error: HooksRefused, { type, text }: { readonly type: string; readonly text: string }): CodedError {
  return new DetailedError("permission_denied", text, { type, message: { customHook: customHookOf(error) } }, error.fields);
}

/** The message of a hook or of GitLab, in Gitaly's wording. */
export function hookText({ refusal, text }: HooksRefused): string {
  if (refusal.by === "busy gitlab") return "GitLab: rate limited";
  return refusal.by === "gitlab" ? `GitLab: ${text}` : text;
}

function refUpdateError(
  { problem, update, fields }: RefRefused,
  { type = "", ref = "", hasUpdate, refCode = "failed_precondition" }: RefusalFormat,
): CodedError {
  const text = `${ref}reference update: ${problem === "other" ? fields["reason"] : refProblemTexts[problem]}`;
  if (!hasUpdate) return new CodedError(refCode, text, fields);
  const referenceName = Buffer.from(hasUpdate === "without name" ? "" : update.ref, "latin1");
  const referenceUpdate = { referenceName, oldOid: update.oldOid, newOid: update.newOid };
  return new DetailedError(refCode, text, { type, message: { referenceUpdate } }, fields);
}

function accessCheckOf({ refusal, update }: HooksRefused, userId: string): AccessCheckError {
  const changes = Buffer.from(`${update.oldOid} ${update.newOid} ${update.ref}\n`, "latin1");
  return { errorMessage: refusal.message, protocol: "web", userId, changes };
}

function customHookOf({ refusal }: HooksRefused): CustomHookError {
  const truncate = (bytes: Uint8Array) => Buffer.from(bytes.subarray(0, maxStreamBytes));
  const hookType = refusal.moment === "update" ? "HOOK_TYPE_UPDATE" : "HOOK_TYPE_PRERECEIVE";
  return { stdout: truncate(refusal.stdout), stderr: truncate(refusal.stderr), hookType };
}
