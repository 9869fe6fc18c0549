import { generateKeyPairSync, randomUUID } from "node:crypto";
import { writeFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { tempDir } from "../base/temp-dir.ts";
import { startInterceptingFront } from "../http/intercepting-front.ts";
import { reservePort } from "../network/reserved-port.ts";
import { startServerProcess } from "../server/server-process.ts";
import { installedProgram } from "./s3-server.ts";

const { path: program, missing } = installedProgram("fake-gcs-server", "fake-gcs-server");

/** The reason why fake-gcs-server cannot run on this machine; undefined if it can. */
export const fakeGcsMissing: string | undefined = missing;

/** A running emulator of Google Cloud Storage. It verifies neither tokens nor signatures. */
export interface FakeGcs extends AsyncDisposable {
  readonly endpoint: string;
  /** Variables that give a node the key of a service account, and keep it from looking for a metadata server. */
  readonly env: Readonly<Record<string, string>>;
  /** Creates an empty bucket. Returns a store URL in it. */
  createBucket(): Promise<string>;
}

export async function startFakeGcs(): Promise<FakeGcs> {
  const dir = await tempDir();
  const keyFile = join(dir.path, "key.json");
  const privateKey = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ type: "pkcs8", format: "pem" });
  await writeFile(keyFile, JSON.stringify({ type: "service_account", client_email: "node@example.test", private_key: privateKey }));
  const port = await reservePort();
  const front = await startInterceptingFront(
    port,
    (request, response) => applySignedPrecondition(request) || pagePrefixes(port, request, response),
  );
  const endpoint = front.url;
  const createBucket = async () => {
    const name = `gitaly-test-${randomUUID().slice(0, 8)}`;
    const response = await fetch(`${endpoint}/storage/v1/b`, { method: "POST", body: JSON.stringify({ name }) });
    if (!response.ok) throw new Error(await response.text());
    return `gs://${name}/prefix?endpoint=${endpoint}`;
  };
  const flags = ["-scheme=http", "-host=127.0.0.1", `-port=${port}`, "-public-host=127.0.0.1", "-backend=memory", "-log-level=error"];
  const server = await startServerProcess([program, ...flags], {}, createBucket);
  return {
    endpoint,
    env: { GOOGLE_APPLICATION_CREDENTIALS: keyFile, METADATA_SERVER_DETECTION: "none" },
    createBucket,
    [Symbol.asyncDispose]: async () => {
      for (const resource of [front, server, dir]) await resource[Symbol.asyncDispose]();
    },
  };
}

/** The emulator ignores the precondition of a signed upload. This rewrites it to an upload of the JSON API, where the emulator applies it. */
function applySignedPrecondition(request: IncomingMessage): boolean {
  const { pathname, searchParams } = new URL(request.url ?? "", "http://localhost");
  const header = "x-goog-if-generation-match";
  if (!searchParams.get("X-Goog-SignedHeaders")?.split(";").includes(header)) return false;
  const [, bucket, ...name] = decodeURIComponent(pathname).split("/");
  const query = new URLSearchParams({ uploadType: "media", name: name.join("/"), ifGenerationMatch: `${request.headers[header]}` });
  request.method = "POST";
  request.url = `/upload/storage/v1/b/${bucket}/o?${query}`;
  return false;
}

/** Unlike Cloud Storage, the emulator does not count prefixes against `maxResults`. This cuts a page from its whole list. */
function pagePrefixes(port: number, request: IncomingMessage, response: ServerResponse): boolean {
  const url = new URL(request.url ?? "", `http://127.0.0.1:${port}`);
  const { delimiter, maxResults, pageToken = "" } = Object.fromEntries(url.searchParams);
  if (delimiter === undefined) return false;
  for (const name of ["maxResults", "pageToken"]) url.searchParams.delete(name);
  const respond = async () => {
    const whole = await fetch(url);
    const { items = [], prefixes = [], ...rest } = (await whole.json()) as { items?: { name: string }[]; prefixes?: string[] };
    const names = [...items.map(({ name }) => name), ...prefixes].filter((name) => name >= pageToken).sort();
    const page = new Set(names.slice(0, Number(maxResults)));
    const entries = { items: items.filter(({ name }) => page.has(name)), prefixes: prefixes.filter((name) => page.has(name)) };
    response.writeHead(whole.status).end(JSON.stringify({ ...rest, ...entries, nextPageToken: names[page.size] }));
  };
  respond().catch(() => response.destroy());
  return true;
}
