import type {
  ListMultipartUploadsCommandInput,
  ListMultipartUploadsCommandOutput,
  ListPartsCommandInput,
  ListPartsCommandOutput,
  MultipartUpload,
  S3Client,
} from "@aws-sdk/client-s3";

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
  for await (const { Key, UploadId, Initiated } of listMultipartUploads(deps, prefix, signal)) {
    if (Key === undefined || UploadId === undefined || !isStale(Initiated)) continue;
    const upload = { Bucket: bucket, Key, UploadId };
    if (!(await everyPart(deps, upload, isStale, signal))) continue;
    await client.send(new sdk.AbortMultipartUploadCommand(upload), { abortSignal: signal });
    removed++;
  }
  return removed;
}

async function everyPart(
  { sdk, client }: StaleUploadsDeps,
  upload: ListPartsCommandInput,
  predicate: (stored: Date | undefined) => boolean,
  signal: AbortSignal,
): Promise<boolean> {
  let next: ListPartsCommandInput | undefined = upload;
  while (next) {
    const page: ListPartsCommandOutput = await client.send(new sdk.ListPartsCommand(next), { abortSignal: signal });
    if (!(page.Parts ?? []).every(({ LastModified }) => predicate(LastModified))) return false;
    // The SDK's paginator never ends if a store names a next part after the last one, as radosgw does.
    next = page.IsTruncated ? { ...upload, PartNumberMarker: page.NextPartNumberMarker } : undefined;
  }
  return true;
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
