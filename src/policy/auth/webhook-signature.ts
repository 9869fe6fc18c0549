import { createHmac } from "node:crypto";

/**
 * The signature headers of a webhook request; none without a secret. The timestamp is signed too, so that the webhook can reject replays.
 */
export function webhookSignature(body: string, secret: string | undefined, nowMs: number): Readonly<Record<string, string>> {
  if (secret === undefined) return {};
  const seconds = Math.floor(nowMs / 1000);
  return { "Gitaly-Signature": `t=${seconds},v1=${createHmac("sha256", secret).update(`${seconds}.${body}`).digest("hex")}` };
}
