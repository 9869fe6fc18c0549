import { CodedError } from "../base/index.ts";
import type { RefUpdate } from "../refs/index.ts";
import type { RefusalWithOutput } from "./hooked-push.ts";

/** Hooks or GitLab refuse a change, as they would refuse a push. */
export class HooksRefused extends CodedError {
  readonly refusal: RefusalWithOutput;
  readonly update: RefUpdate;

  constructor(refusal: RefusalWithOutput, update: RefUpdate) {
    super("permission_denied", refusal.reason, { ref: update.ref });
    this.refusal = refusal;
    this.update = update;
  }

  /** The message for the user: what a hook has written to stderr, else to stdout; without that, or if GitLab refuses, the refusal's own. */
  get text(): string {
    const { by, stderr, stdout, message } = this.refusal;
    const written = by === "hook" ? [stderr, stdout] : [];
    return written.map((bytes) => Buffer.from(bytes).toString("utf8")).find((text) => text.trim() !== "") ?? message;
  }
}
