import { type Agent, get as getHttp, type IncomingMessage } from "node:http";
import { get as getHttps } from "node:https";
import { abortable, type Clock, CodedError, randomHex, readWholeBody } from "../base/index.ts";
import { silentLogger } from "../observability/index.ts";
import { bucketError, connectionFailure, describeFailure, safeCode } from "./common/bucket-failure.ts";
import type { SignedRequest, StoreDeps } from "./common/object-store.ts";
import { createStoreAgent } from "./common/store-proxy.ts";
import { createS3Agents } from "./s3/agents.ts";

/** How long the URL of a check is valid. */
export const checkedUrlTtlMs = 60_000;
const maxBodyBytes = 64 * 1024;
const refusalAdvice =
  "the object store refuses the URLs that this node signs; check its access policy and this machine's clock, or set lfs.signed_urls = false";

/** Writes an object, downloads it through a signed URL if the store has those, and deletes it. Errors: `store_unavailable`. */
export async function checkSignedUrl(deps: StoreDeps, signal: AbortSignal): Promise<void> {
  const { store, random } = deps;
  if (!store.direct) return;
  const key = `probe/${randomHex(random, 16)}/signed`;
  const signed = await abortable(store.direct.signDownload(key, checkedUrlTtlMs), signal);
  await store.put(key, Buffer.from(key), signal);
  try {
    if ((await downloadSigned(signed, deps, signal)) !== key)
      throw new CodedError("store_unavailable", "a signed URL returns other content");
  } catch (error) {
    throw CodedError.is(error) ? new CodedError(error.code, describeFailure(error)) : error;
  } finally {
    await store.delete(key, signal).catch(() => {});
  }
}

/** Downloads a small object as a client would, without credentials. Errors: `store_unavailable`, without the URL. */
export async function downloadSigned(
  { url, headers }: SignedRequest,
  { store, clock }: Pick<StoreDeps, "store" | "clock">,
  signal: AbortSignal,
): Promise<string> {
  const agent = await agentFor(url, store.description.startsWith("s3:"), clock);
  try {
    const get = url.startsWith("https:") ? getHttps : getHttp;
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      get(url, { headers, agent, signal }, resolve).on("error", reject),
    );
    const tooLarge = () => new CodedError("store_unavailable", "a signed URL returns too much");
    const text = (await readWholeBody(response, maxBodyBytes, tooLarge)).toString();
    const { statusCode: status = 0 } = response;
    if (status === 200) return text;
    const code = safeCode(/<Code>([^<]*)<\/Code>/.exec(text)?.[1]);
    throw bucketError({ status, code, advice: status < 500 ? refusalAdvice : undefined }, "get", "");
  } catch (error) {
    signal.throwIfAborted();
    throw CodedError.is(error) ? error : bucketError(connectionFailure(error), "get", "");
  } finally {
    agent.destroy();
  }
}

/** S3 has its own variable for CAs. */
async function agentFor(url: string, isS3: boolean, clock: Clock): Promise<Agent> {
  if (!isS3) return await createStoreAgent(url, process.env, clock);
  const { httpAgent, httpsAgent } = await createS3Agents(url, process.env, { clock, logger: silentLogger });
  return url.startsWith("https:") ? httpsAgent : httpAgent;
}
