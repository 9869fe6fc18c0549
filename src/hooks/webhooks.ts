import { z } from "zod";
import { type HttpAnswer, type HttpPost, webhookSignature } from "../access/index.ts";
import { type Clock, CodedError, displayText, parseJson } from "../base/index.ts";
import type { Say } from "../git/index.ts";
import { type HookedPush, hasTextNames, type Inspector, type Listener, type Moment, onlyTextNames, unanswered } from "./hooked-push.ts";
import { shownText } from "./shown-text.ts";

export interface WebhooksOptions {
  /** The URL that is asked, or told, at each moment. */
  readonly urls: Readonly<Partial<Record<Moment, string>>>;
  /** Signs what is sent. Undefined: it is not signed. */
  readonly secret: string | undefined;
}

export interface WebhooksDeps {
  readonly post: HttpPost;
  readonly clock: Clock;
}

const verdictSchema = z.object({ version: z.literal(1), result: z.enum(["allow", "refuse"]), message: shownText.optional() });
const remarkSchema = z.object({ version: z.literal(1), message: shownText.optional() });

/** The webhooks that may refuse a push. */
export function webhookInspectors({ urls, secret }: WebhooksOptions, deps: WebhooksDeps): readonly Inspector[] {
  const inspector = (moment: Inspector["moment"], refusal: string): Inspector[] => {
    const url = urls[moment];
    if (url === undefined) return [];
    const ask: Inspector["ask"] = async (push, _directories, say, signal) => {
      if (!hasTextNames(push)) return unanswered(onlyTextNames);
      const { status, body } = await send({ url, secret, moment }, push, deps, signal);
      if (status !== 200) throw new CodedError("protocol_error", "a hook webhook returned a status other than 200", { status });
      const verdict = verdictSchema.safeParse(parseJson(body));
      if (!verdict.success) throw new CodedError("protocol_error", "a hook webhook's response does not match the documented schema");
      sayLine(verdict.data.message, say);
      return verdict.data.result === "allow" ? undefined : { reason: refusal, by: "hook", message: refusal };
    };
    return [{ moment, ask }];
  };
  return [...inspector("pre-receive", "pre-receive hook declined"), ...inspector("update", "hook declined")];
}

/** The webhook that hears of pushes. */
export function webhookListener({ urls, secret }: WebhooksOptions, deps: WebhooksDeps): Listener | undefined {
  const url = urls["post-receive"];
  if (url === undefined) return undefined;
  return {
    name: "webhook",
    tell: async (push, _repository, say, signal) => {
      const { status, body } = await send({ url, secret, moment: "post-receive" }, push, deps, signal);
      if (status < 200 || status > 299) return false;
      sayLine(remarkSchema.safeParse(parseJson(body)).data?.message, say);
      return true;
    },
  };
}

async function send(
  { url, secret, moment }: { readonly url: string; readonly secret: string | undefined; readonly moment: Moment },
  push: HookedPush,
  { post, clock }: WebhooksDeps,
  signal: AbortSignal,
): Promise<HttpAnswer> {
  const body = JSON.stringify(factsOf(moment, push));
  return await post(new URL(url), body, webhookSignature(body, secret, clock.now()), signal);
}

/** What a webhook gets. Fields are added, never renamed. */
function factsOf(moment: Moment, { repository, caller, commands, pushOptions }: HookedPush) {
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

function sayLine(text: string | undefined, say: Say): void {
  if (text) say(Buffer.from(text.endsWith("\n") ? text : `${text}\n`));
}
