import * as z from "zod";
import { type Clock, CodedError, displayText, parseJson, startDeadline } from "../base/index.ts";
import type { WriteToClient } from "../git/index.ts";
import { type HttpPost, type HttpPostResponse, webhookSignature } from "../policy/auth/index.ts";
import {
  type HookedPush,
  type HookPhase,
  hasUtf8Names,
  type Inspector,
  type Listener,
  nonUtf8Reason,
  undecidedRefusal,
} from "./hooked-push.ts";
import { messageText } from "./message-text.ts";

export interface WebhooksOptions {
  /** The URL for each hook phase. */
  readonly urls: Readonly<Partial<Record<HookPhase, string>>>;
  /** Signs the requests. Undefined: they are not signed. */
  readonly secret: string | undefined;
}

export interface WebhooksDeps {
  readonly post: HttpPost;
  readonly clock: Clock;
}

/** How long the optional message of a post-receive webhook may follow its status. */
const messageTimeoutMs = 2000;

const verdictSchema = z.object({ version: z.literal(1), result: z.enum(["allow", "refuse"]), message: messageText.optional() });
const postReceiveSchema = z.object({ version: z.literal(1), message: messageText.optional() });

/** The webhooks that may refuse a push. */
export function webhookInspectors({ urls, secret }: WebhooksOptions, deps: WebhooksDeps): readonly Inspector[] {
  const inspector = (moment: Inspector["moment"], refusal: string): Inspector[] => {
    const url = urls[moment];
    if (url === undefined) return [];
    const ask: Inspector["ask"] = async (push, _directories, writeToClient, signal) => {
      if (!hasUtf8Names(push)) return undecidedRefusal(nonUtf8Reason);
      const { status, body } = await send({ url, secret, moment }, push, deps, signal);
      if (status !== 200) throw statusError(status, "200");
      const verdict = verdictSchema.safeParse(parseJson(body));
      if (!verdict.success) throw new CodedError("protocol_error", "a hook webhook's response does not match the documented schema");
      printLine(verdict.data.message, writeToClient);
      return verdict.data.result === "allow" ? undefined : { reason: refusal, by: "hook", message: refusal };
    };
    return [{ moment, ask }];
  };
  return [...inspector("pre-receive", "pre-receive hook declined"), ...inspector("update", "hook declined")];
}

/** The webhook that is notified of pushes. */
export function webhookListener({ urls, secret }: WebhooksOptions, deps: WebhooksDeps): Listener | undefined {
  const url = urls["post-receive"];
  if (url === undefined) return undefined;
  return {
    name: "webhook",
    notify: async (push, _repository, writeToClient, signal) => {
      // The status alone decides, so a receiver that streams its work must not hold up the push or get it again.
      const startBodyDeadline = () => startDeadline(deps.clock, messageTimeoutMs, signal);
      const { status, body } = await send({ url, secret, moment: "post-receive" }, push, deps, signal, { startBodyDeadline });
      if (status < 200 || status > 299) throw statusError(status, "2xx");
      printLine(postReceiveSchema.safeParse(parseJson(body)).data?.message, writeToClient);
      return true;
    },
  };
}

async function send(
  { url, secret, moment }: { readonly url: string; readonly secret: string | undefined; readonly moment: HookPhase },
  push: HookedPush,
  { post, clock }: WebhooksDeps,
  signal: AbortSignal,
  options?: Parameters<HttpPost>[4],
): Promise<HttpPostResponse> {
  const body = JSON.stringify(payloadOf(moment, push));
  return await post(url, body, webhookSignature(body, secret, clock.now()), signal, options);
}

function statusError(status: number, expected: string): CodedError {
  const message =
    status >= 300 && status < 400
      ? "a hook webhook returned a redirect, which is not followed; configure the final URL"
      : "a hook webhook returned an unexpected status";
  return new CodedError("protocol_error", message, { status, expected });
}

/** The webhook's payload. Fields are added, never renamed. */
function payloadOf(moment: HookPhase, { repository, caller, commands, pushOptions }: HookedPush) {
  return {
    version: 1,
    moment,
    storage: repository.storageName,
    repository: repository.relativePath,
    user: caller.user,
    address: caller.address,
    refs: commands.map(({ ref, oldOid, newOid }) => ({ name: displayText(ref), old: oldOid, new: newOid })),
    push_options: pushOptions.map(displayText),
  };
}

function printLine(text: string | undefined, writeToClient: WriteToClient): void {
  if (text) writeToClient(Buffer.from(text.endsWith("\n") ? text : `${text}\n`));
}
