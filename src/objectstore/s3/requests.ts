import type { IncomingMessage } from "node:http";
import type { Readable } from "node:stream";
import type { S3Client } from "@aws-sdk/client-s3";
import type { S3Clock } from "./clock.ts";

type Signer = Awaited<ReturnType<S3Client["config"]["signer"]>>;
type HttpRequest = Parameters<Signer["sign"]>[0];
type Headers = Readonly<Record<string, string>>;

export interface S3RequestsDeps {
  readonly sdk: typeof import("@aws-sdk/client-s3");
  readonly client: S3Client;
  readonly storeClock: S3Clock;
  /** Sends a request, and reloads the credentials if the store refuses them. */
  readonly renewing: <T>(send: () => Promise<T>) => Promise<T>;
  /** Maps a store key to its bucket and S3 key. */
  readonly at: (key: string) => { readonly Bucket: string; readonly Key: string };
}

interface Request {
  readonly method: "GET" | "PUT" | "DELETE";
  readonly key: string;
  readonly headers?: Headers;
  readonly body?: Uint8Array | Readable;
}

interface S3Response {
  readonly status: number;
  readonly headers: Headers;
  /** Must be read to its end or destroyed. */
  readonly body: Readable;
}

/** What all requests to a store have in common. */
interface Template {
  readonly request: HttpRequest;
  /** The path of a request without the key. */
  readonly root: string;
  readonly signer: Signer;
}

/** Read limit for a response body that is not an object. */
const maxTextBytes = 64 * 1024;

/**
 * Gets, puts and deletes single objects. The SDK's commands do the same, but take several times the CPU time. The SDK's client still
 * resolves the endpoint and credentials, signs and pools connections. Errors look like those of the SDK.
 */
export class S3Requests {
  readonly #deps: S3RequestsDeps;
  #template: Template | undefined;

  constructor(deps: S3RequestsDeps) {
    this.#deps = deps;
  }

  get(key: string, headers: Headers, signal: AbortSignal): Promise<S3Response> {
    return this.#deps.renewing(async () => {
      const response = await this.#send({ method: "GET", key, headers }, signal);
      if (response.status >= 300) throw await errorOf(response);
      return response;
    });
  }

  put(key: string, body: Uint8Array | Readable, headers: Headers, signal: AbortSignal): Promise<void> {
    return this.#mutate({ method: "PUT", key, headers: { "content-type": "application/octet-stream", ...headers }, body }, signal);
  }

  delete(key: string, signal: AbortSignal): Promise<void> {
    return this.#mutate({ method: "DELETE", key }, signal);
  }

  #mutate(request: Request, signal: AbortSignal): Promise<void> {
    return this.#deps.renewing(async () => {
      const response = await this.#send(request, signal);
      if (response.status >= 300) {
        if (request.body) dropConnection(response.body);
        throw await errorOf(response);
      }
      const text = await readText(response.body);
      // S3 may send the status before it knows whether the request succeeds.
      if (text.trimEnd().endsWith("</Error>")) throw errorFrom({ ...response, status: 503 }, text);
    });
  }

  async #send({ method, key, headers, body }: Request, signal: AbortSignal): Promise<S3Response> {
    const { client, storeClock } = this.#deps;
    this.#template ??= await makeTemplate(this.#deps);
    const { request, root, signer } = this.#template;
    const unsigned = { ...request, method, path: root + encodeKey(key), headers: { ...request.headers, ...headers }, body };
    const signed = await signer.sign(unsigned, { signingDate: new Date(storeClock.now()) });
    const { response } = await client.config.requestHandler.handle(signed, { abortSignal: signal });
    storeClock.observe(response.headers);
    return { status: response.statusCode, headers: response.headers, body: response.body };
  }
}

/**
 * Closes a response's connection at its end, before the pool can give it to another request. MinIO closes it after it has refused a body,
 * without `Connection: close`, so that request would be reset.
 */
function dropConnection(body: Readable): void {
  const { socket } = body as Partial<IncomingMessage>;
  body.once("end", () => socket?.destroy());
}

/** A signature covers the path with all but the unreserved characters escaped. */
function encodeKey(key: string): string {
  return encodeURI(key).replace(/[!#$&'()*+,:;=?@]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);
}

async function errorOf(response: S3Response): Promise<Error> {
  // The status applies even if the body is truncated.
  return errorFrom(response, await readText(response.body).catch(() => ""));
}

function errorFrom({ status, headers }: S3Response, text: string): Error {
  const element = (name: string) => new RegExp(`<${name}>([^<]*)</${name}>`).exec(text)?.[1];
  return Object.assign(new Error(element("Message")), {
    name: element("Code"),
    Region: element("Region"),
    $metadata: { httpStatusCode: status },
    $response: { headers },
  });
}

/** Lets the client build a request for the key `x`, and captures it instead of sending it. */
function makeTemplate({ client, sdk, at }: S3RequestsDeps): Promise<Template> {
  const command = new sdk.HeadObjectCommand(at("x"));
  return new Promise((resolve, reject) => {
    command.middlewareStack.add(
      (_, { endpointV2 }) =>
        async (prepared) => {
          const request = prepared.request as HttpRequest;
          const signer = await client.config.signer(endpointV2?.properties?.authSchemes?.[0]);
          resolve({ request: { ...request, query: {} }, root: request.path.slice(0, -1), signer });
          return { response: undefined, output: { $metadata: {} } };
        },
      { step: "build", priority: "low", name: "makeTemplate" },
    );
    client.send(command).catch(reject);
  });
}

async function readText(body: Readable): Promise<string> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of body as AsyncIterable<Uint8Array>) {
    chunks.push(chunk);
    length += chunk.length;
    if (length >= maxTextBytes) break;
  }
  return Buffer.concat(chunks).toString();
}
