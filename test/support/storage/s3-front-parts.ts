import { randomBytes } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { ObjectStore } from "../../../src/objectstore/index.ts";

interface Upload {
  readonly key: string;
  readonly mark: string;
  readonly begunMs: number;
  readonly parts: Map<number, { readonly bytes: Buffer; readonly storedMs: number }>;
}

/** A response with a body in XML, or without one. */
export interface FrontAnswer {
  readonly status: number;
  readonly xml?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The S3 error code. */
  readonly error?: string;
}

const never = new AbortController().signal;
const ok = (xml: string): FrontAnswer => ({ status: 200, xml: `<?xml version="1.0"?>${xml}` });
const noSuchUpload: FrontAnswer = { status: 404, error: "NoSuchUpload" };

/** The multipart uploads of the small S3 server. */
export class FrontParts {
  /** By upload id. */
  readonly uploads = new Map<string, Upload>();
  readonly #store: ObjectStore;
  readonly #now: () => number;
  readonly #marks = new Map<string, string>();

  constructor(store: ObjectStore, now: () => number) {
    this.#store = store;
    this.#now = now;
  }

  /** Answers a request of a multipart upload; undefined if it is none. */
  async answer(request: IncomingMessage, key: string, query: URLSearchParams, body: Buffer): Promise<FrontAnswer | undefined> {
    const { method } = request;
    const id = query.get("uploadId");
    if (method === "HEAD") return { status: 200, headers: { "x-amz-meta-gitaly-upload": this.#marks.get(key) ?? "" } };
    if (method === "GET" && query.has("uploads")) return this.#list(query);
    if (method === "POST" && query.has("uploads")) return this.#begin(key, String(request.headers["x-amz-meta-gitaly-upload"]));
    if (id === null) return undefined;
    const upload = this.uploads.get(id);
    if (!upload || upload.key !== key) return noSuchUpload;
    if (method === "PUT") {
      upload.parts.set(Number(query.get("partNumber")), { bytes: body, storedMs: this.#now() });
      return { status: 200, headers: { etag: `"${query.get("partNumber")}"` } };
    }
    if (method === "GET") return listParts(upload);
    this.uploads.delete(id);
    return method === "DELETE" ? { status: 204 } : await this.#complete(upload, body.toString());
  }

  #begin(key: string, mark: string): FrontAnswer {
    const id = randomBytes(8).toString("hex");
    this.uploads.set(id, { key, mark, begunMs: this.#now(), parts: new Map() });
    return ok(`<InitiateMultipartUploadResult><UploadId>${id}</UploadId></InitiateMultipartUploadResult>`);
  }

  async #complete(upload: Upload, xml: string): Promise<FrontAnswer> {
    const numbers = [...xml.matchAll(/<PartNumber>(\d+)<\/PartNumber>/g)].map(([, number]) => Number(number));
    const parts = numbers.map((number) => upload.parts.get(number)?.bytes);
    if (parts.some((part) => part === undefined)) return { status: 400, error: "InvalidPart" };
    if (parts.slice(0, -1).some((part) => (part as Buffer).length < 5 * 1024 ** 2)) return { status: 400, error: "EntityTooSmall" };
    await this.#store.put(upload.key, Buffer.concat(parts as Buffer[]), never);
    this.#marks.set(upload.key, upload.mark);
    return ok(`<CompleteMultipartUploadResult><Key>${upload.key}</Key><ETag>"x-${parts.length}"</ETag></CompleteMultipartUploadResult>`);
  }

  #list(query: URLSearchParams): FrontAnswer {
    const found = [...this.uploads].filter(([, { key }]) => key.startsWith(query.get("prefix") ?? ""));
    const items = found.map(
      ([id, { key, begunMs }]) =>
        `<Upload><Key>${key}</Key><UploadId>${id}</UploadId><Initiated>${new Date(begunMs).toISOString()}</Initiated></Upload>`,
    );
    return ok(`<ListMultipartUploadsResult><IsTruncated>false</IsTruncated>${items.join("")}</ListMultipartUploadsResult>`);
  }
}

function listParts({ parts }: Upload): FrontAnswer {
  const items = [...parts].map(
    ([number, { storedMs }]) =>
      `<Part><PartNumber>${number}</PartNumber><LastModified>${new Date(storedMs).toISOString()}</LastModified></Part>`,
  );
  // As radosgw does, which names a next part even if there is none.
  const next = `<IsTruncated>false</IsTruncated><NextPartNumberMarker>${parts.size}</NextPartNumberMarker>`;
  return ok(`<ListPartsResult>${next}${items.join("")}</ListPartsResult>`);
}

/** Sends the answer to a request of a multipart upload. */
export function sendFrontAnswer(response: ServerResponse, { status, xml, headers, error }: FrontAnswer): void {
  const body = error === undefined ? (xml ?? "") : `<?xml version="1.0"?><Error><Code>${error}</Code><Message>${error}</Message></Error>`;
  response.writeHead(status, { ...headers, ...(body === "" ? {} : { "content-type": "application/xml" }) }).end(body);
}
