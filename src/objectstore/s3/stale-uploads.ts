import type {
  ListMultipartUploadsCommandInput,
  ListMultipartUploadsCommandOutput,
  ListPartsCommandInput,
  ListPartsCommandOutput,
  MultipartUpload,
  Part,
  S3Client,
} from "@aws-sdk/client-s3";
import { isRefusal } from "./errors.ts";

export interface StaleUploadsDeps {
  readonly sdk: typeof import("@aws-sdk/client-s3");
  readonly client: S3Client;
  readonly bucket: string;
}

/** An upload in progress stores a part at least every few minutes. */
const staleAfterMs = 24 * 3_600_000;

/** Aborts all multipart uploads below `prefix` to which no part was added for a day. Returns their number. `nowMs` is the store's time. */
export async function removeStaleUploads(deps: StaleUploadsDeps, prefix: string, nowMs: number, signal: AbortSignal): Promise<number> {
  const { sdk, client, bucket } = deps;
  const isStale = (time: Date | undefined) => time !== undefined && time.getTime() < nowMs - staleAfterMs;
  let removed = 0;
  for await (const { Key, UploadId, Initiated } of uploadsBelow(deps, prefix, signal)) {
    if (Key === undefined || UploadId === undefined || (Initiated !== undefined && !isStale(Initiated))) continue;
    const upload = { Bucket: bucket, Key, UploadId };
    const parts = await listParts(deps, upload, signal);
    // SeaweedFS omits when an upload began. Without a part, its age is unknown.
    if ((Initiated === undefined && parts.length === 0) || !parts.every(({ LastModified }) => isStale(LastModified))) continue;
    await client.send(new sdk.AbortMultipartUploadCommand(upload), { abortSignal: signal });
    removed++;
  }
  return removed;
}

async function listParts({ sdk, client }: StaleUploadsDeps, upload: ListPartsCommandInput, signal: AbortSignal): Promise<readonly Part[]> {
  const parts: Part[] = [];
  let next: ListPartsCommandInput | undefined = upload;
  while (next) {
    const page: ListPartsCommandOutput = await client.send(new sdk.ListPartsCommand(next), { abortSignal: signal });
    parts.push(...(page.Parts ?? []));
    // The SDK's paginator never ends if a store names a next part after the last one, as radosgw does.
    next = page.IsTruncated ? { ...upload, PartNumberMarker: page.NextPartNumberMarker } : undefined;
  }
  return parts;
}

/** MinIO takes a prefix for a whole key, and finds nothing. So an empty list is repeated for the whole bucket, if that is permitted. */
async function* uploadsBelow(deps: StaleUploadsDeps, prefix: string, signal: AbortSignal): AsyncGenerator<MultipartUpload> {
  let isEmpty = true;
  for await (const upload of listMultipartUploads(deps, prefix, signal)) {
    isEmpty = false;
    yield upload;
  }
  if (!isEmpty || prefix === "") return;
  try {
    for await (const upload of listMultipartUploads(deps, "", signal)) if (upload.Key?.startsWith(prefix)) yield upload;
  } catch (error) {
    if (!isRefusal(error)) throw error;
  }
}

async function* listMultipartUploads(
  { sdk, client, bucket }: StaleUploadsDeps,
  prefix: string,
  signal: AbortSignal,
): AsyncGenerator<MultipartUpload> {
  let next: ListMultipartUploadsCommandInput | undefined = { Bucket: bucket, Prefix: prefix };
  while (next) {
    const page: ListMultipartUploadsCommandOutput = await client.send(new sdk.ListMultipartUploadsCommand(next), { abortSignal: signal });
    yield* page.Uploads ?? [];
    next = page.IsTruncated ? { ...next, KeyMarker: page.NextKeyMarker, UploadIdMarker: page.NextUploadIdMarker } : undefined;
  }
}
