import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import type { TempRepo } from "../git/temp-repo.ts";
import { ServerFixture } from "../server/server-fixture.ts";

/** A node that serves the JSON API, in a cluster of its own or on a plain disk. */
export class ApiScene implements AsyncDisposable {
  readonly http: string;
  readonly #fixture: ServerFixture;
  readonly #client: GitalyClient;
  #published = 0;

  private constructor(fixture: ServerFixture, { grpc, http }: { readonly grpc: string; readonly http: string }) {
    this.#fixture = fixture;
    this.#client = new GitalyClient({ addresses: [grpc] });
    this.http = http;
  }

  static async start(kind: "cluster" | "standalone" = "cluster", env: Record<string, string> = {}): Promise<ApiScene> {
    const fixture = await ServerFixture.open();
    const storage = join(fixture.root, "storage");
    await mkdir(storage);
    const toml = `[[storage]]\nname = "default"\npath = ${JSON.stringify(storage)}\n`;
    const { server } = await fixture.start("node", {}, { env, ...(kind === "standalone" && { toml }) });
    await server.whenReady(neverAborted);
    return new ApiScene(fixture, server.info);
  }

  /** Publishes every ref of `work` as a new repository. */
  async publish(work: TempRepo): Promise<ApiClient> {
    const relativePath = `group/r${this.#published++}.git`;
    const objectFormat = (await work.git("rev-parse", "--show-object-format")) === "sha256" ? "OBJECT_FORMAT_SHA256" : "OBJECT_FORMAT_SHA1";
    await this.#client.repository.createRepository({ repository: { storageName: "default", relativePath }, objectFormat });
    const client = new ApiClient(`http://${this.http}/${relativePath}`);
    if ((await work.git("for-each-ref")) !== "") await work.git("push", "-q", "--mirror", client.url);
    return client;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
    await this.#fixture[Symbol.asyncDispose]();
  }
}

/** Calls the API of one repository as a program would. */
export class ApiClient {
  /** For stock git. */
  readonly url: string;

  constructor(url: string) {
    this.url = url;
  }

  /** `address` follows `/-/api`. A body is sent as JSON. */
  async ask(method: string, address: string, body?: unknown, headers: Record<string, string> = {}): Promise<ApiAnswer> {
    const json = body === undefined ? {} : { "Content-Type": "application/json" };
    const answer = await fetch(`${this.url}/-/api${address}`, {
      method,
      headers: { ...json, ...headers },
      ...(body === undefined ? {} : { body: typeof body === "string" ? body : JSON.stringify(body) }),
    });
    const bytes = Buffer.from(await answer.arrayBuffer());
    const isJson = answer.headers.get("content-type") === "application/json";
    return { status: answer.status, headers: answer.headers, bytes, json: isJson ? JSON.parse(bytes.toString()) : undefined };
  }

  /** All items of a list, from one `Link` to the next. */
  async all(address: string): Promise<unknown[]> {
    const items: unknown[] = [];
    for (let next: string | undefined = `${this.url}/-/api${address}`; next !== undefined; ) {
      const answer = await fetch(next);
      items.push(...((await answer.json()) as unknown[]));
      const link = /^<(.*)>; rel="next"$/.exec(answer.headers.get("link") ?? "")?.[1];
      next = link && new URL(link, this.url).href;
    }
    return items;
  }
}

export interface ApiAnswer {
  readonly status: number;
  readonly headers: Headers;
  readonly bytes: Buffer;
  // biome-ignore lint/suspicious/noExplicitAny: tests look into answers of every kind
  readonly json: any;
}
