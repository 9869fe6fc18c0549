import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, credentials, type StatusObject, status } from "@grpc/grpc-js";
import protobuf from "protobufjs";
import { declarationOf, messageType } from "../../src/proto/schema.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { jane } from "../support/grpc/operation-user.ts";
import { removeDataDirs, startGitaly, startServe } from "../support/server/gitaly-process.ts";
import type { Figure } from "./figures.ts";
import { ApiServer } from "./forge/api-server.ts";
import { stallProbe, takeLongestStallMs } from "./stall-probe.ts";

interface Options {
  /** How many fields a message has, unless it would be too large. */
  readonly fields: number;
  /** Each request is cancelled after this time. */
  readonly ms: number;
}

const repository = { storageName: "default", relativePath: "lists.git" };
const maxMessageBytes = 4_100_000;
const shownCount = 3;

/** Fills each list of each RPC's request to the limit, and reports the longest stalls of the event loop, in a cluster and standalone. */
export async function* benchLongLists(options: Options): AsyncGenerator<Figure> {
  for (const mode of ["cluster", "standalone"] as const) {
    const root = mkdtempSync(join(tmpdir(), "bench-"));
    try {
      await using node = start(mode, root);
      const { grpc, http } = await node.ready();
      using server = new ApiServer(grpc, "", repository.relativePath);
      await server.call("RepositoryService/CreateRepository", {});
      makeHistory(join(root, "source"), 30);
      await git("-C", join(root, "source"), "push", "--quiet", `http://${http}/${repository.relativePath}`, "main");
      const tip = (await git("-C", join(root, "source"), "rev-parse", "main")).trim();
      const client = new Client(grpc, credentials.createInsecure());
      const stalls = new Map<string, number>();
      for (const { name, path, message } of requests(tip, options.fields)) {
        takeLongestStallMs(root);
        if ((await send(client, path, message, options.ms)) === status.UNAVAILABLE) throw new Error(`${name} made the node unavailable`);
        await server.call("RepositoryService/RepositoryExists", {});
        stalls.set(name, Math.max(stalls.get(name) ?? 0, takeLongestStallMs(root)));
      }
      client.close();
      for (const [name, ours] of [...stalls].sort((a, b) => b[1] - a[1]).slice(0, shownCount)) {
        yield {
          name: `${mode}, of ${stalls.size} lists: ${name}`,
          unit: "ms",
          ours,
          peer: 100,
          peerName: "limit",
          ratio: undefined,
          aim: "<= 100",
        };
      }
    } finally {
      await removeDataDirs(root);
    }
  }
}

function start(mode: "cluster" | "standalone", root: string) {
  if (mode === "cluster") return startGitaly(join(root, "node"), [], stallProbe(root));
  const [storage, configFile] = [join(root, "storage"), join(root, "standalone.toml")];
  mkdirSync(storage);
  writeFileSync(configFile, `[[storage]]\nname = "default"\npath = ${JSON.stringify(storage)}\n`);
  return startServe(join(root, "node"), [configFile, "--listen-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"], stallProbe(root));
}

/** For each list, three requests: with one short name many times, with different ref names, and with one object id. */
function* requests(tip: string, fields: number): Generator<{ name: string; path: string; message: Uint8Array }> {
  const methods = Object.entries(declarationOf("gitaly")?.nested ?? {}).flatMap(([service, declared]) =>
    Object.entries(declared.methods ?? {}).map(([name, { requestType }]) => ({ service, name, requestType })),
  );
  for (const method of methods) {
    const type = messageType(method.requestType);
    const encode = (message: object) => type.encode(type.fromObject(message)).finish();
    for (const list of type.fieldsArray.filter((field) => field.repeated && filled(field, "") !== undefined)) {
      for (const text of [() => "main", (at: number) => `refs/heads/${at.toString(36)}`, () => tip]) {
        const sample = filled(list, text(fields));
        const length = Math.floor(Math.min(fields / fieldCount(sample), maxMessageBytes / encode({ [list.name]: [sample] }).length));
        const message = encode({ ...otherFields(type, tip), [list.name]: Array.from({ length }, (_, at) => filled(list, text(at))) });
        yield { name: `${method.name} ${list.name}`, path: `/gitaly.${method.service}/${method.name}`, message };
      }
    }
  }
}

/** What most requests need to get past their validation. */
function otherFields({ fieldsArray }: protobuf.Type, tip: string): object {
  const valueFor = (field: protobuf.Field) => {
    if (field.name === "user") return jane;
    if (field.name === "limit") return 10;
    if (field.resolvedType?.name === "Repository") return field.repeated ? [] : repository;
    if (!/^(?:revisions?|oid|ref|\w*[cC]ommitId)$/.test(field.name)) return undefined;
    return field.repeated ? [filled(field, tip)] : filled(field, tip);
  };
  return Object.fromEntries(fieldsArray.map((field) => [field.name, valueFor(field)]));
}

/** A value with `text` in every string. Undefined for numbers. */
function filled({ type, resolvedType }: protobuf.Field, text: string): unknown {
  if (type === "string" || type === "bytes") return type === "string" ? text : Buffer.from(text);
  if (!(resolvedType instanceof protobuf.Type)) return undefined;
  const fields = resolvedType.fieldsArray.filter((field) => !field.repeated && (field.partOf?.fieldsArray[0] ?? field) === field);
  return Object.fromEntries(fields.map((field) => [field.name, filled(field, text)]));
}

function fieldCount(value: unknown): number {
  if (typeof value !== "object" || value === null || Buffer.isBuffer(value)) return value === undefined ? 0 : 1;
  return Object.values(value).reduce((sum: number, each) => sum + fieldCount(each), 1);
}

function send(client: Client, path: string, message: Uint8Array, ms: number): Promise<status> {
  const asIs = (bytes: Buffer) => bytes;
  const call = client.makeBidiStreamRequest(path, asIs, asIs, { deadline: Date.now() + ms });
  call.end(Buffer.from(message)).resume();
  // An error is a status too.
  return new Promise((resolve) => call.on("error", () => {}).on("status", ({ code }: StatusObject) => resolve(code)));
}
