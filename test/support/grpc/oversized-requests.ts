// Requests that are large, deep or numerous in one respect. Each takes its size as an argument, for tests and benchmarks.
import { createHash } from "node:crypto";
import { connect, type IncomingHttpHeaders } from "node:http2";
import { deflateSync, gzipSync } from "node:zlib";
import { frameOf } from "../../../src/grpc/server/wire/message-reader.ts";

/** A POST request. `path` follows the repository's URL. */
export interface HttpInput {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

/** A gRPC call, with its encoded messages. */
export interface GrpcInput {
  readonly method: string;
  readonly messages: readonly Buffer[];
}

export interface RawObject {
  readonly type: "commit" | "tree" | "blob" | "tag";
  readonly content: Buffer;
  readonly oid: string;
}

const zero = "0".repeat(40);
const pkt = (text: string) => `${(text.length + 4).toString(16).padStart(4, "0")}${text}`;
const times = <T>(count: number, make: (index: number) => T) => Array.from({ length: count }, (_, index) => make(index));

export function rawObject(type: RawObject["type"], content: Buffer | string): RawObject {
  const bytes = Buffer.from(content);
  return { type, content: bytes, oid: createHash("sha1").update(`${type} ${bytes.length}\0`).update(bytes).digest("hex") };
}

/** A tree with one entry. */
export function treeWith(name: string, { type, oid }: RawObject): RawObject {
  return rawObject("tree", Buffer.concat([Buffer.from(`${type === "tree" ? "40000" : "100644"} ${name}\0`), Buffer.from(oid, "hex")]));
}

export function commitOf(tree: RawObject, message = "message", parent?: RawObject): RawObject {
  const person = "A <a@example.com> 1700000000 +0000";
  const parents = parent ? `parent ${parent.oid}\n` : "";
  return rawObject("commit", `tree ${tree.oid}\n${parents}author ${person}\ncommitter ${person}\n\n${message}\n`);
}

/** `depth` trees, each inside the next, around `inner`. The outermost is the last. */
export function nestedTrees(depth: number, inner: RawObject): RawObject[] {
  const trees: RawObject[] = [];
  for (let level = 0; level < depth; level++) trees.push(treeWith("d", trees.at(-1) ?? inner));
  return trees;
}

function rawPack(objects: readonly RawObject[]): Buffer {
  const header = Buffer.from("PACK\0\0\0\x02\0\0\0\0", "latin1");
  header.writeUInt32BE(objects.length, 8);
  const entries = objects.flatMap(({ type, content }) => {
    const size = [({ commit: 1, tree: 2, blob: 3, tag: 4 }[type] << 4) | (content.length & 15)];
    for (let left = content.length >> 4; left > 0; left >>= 7) size.push(left & 127);
    const compressed = deflateSync(content, content.length < 256 ? { windowBits: 9, memLevel: 1, chunkSize: 512 } : {});
    return [Buffer.from(size.map((byte, at) => (at < size.length - 1 ? byte | 0x80 : byte))), compressed];
  });
  const pack = Buffer.concat([header, ...entries]);
  return Buffer.concat([pack, createHash("sha1").update(pack).digest()]);
}

function gitInput(service: "upload-pack" | "receive-pack", body: Buffer, headers: Record<string, string> = {}): HttpInput {
  return { path: `git-${service}`, headers: { "content-type": `application/x-git-${service}-request`, ...headers }, body };
}

function fetchInput(text: string): HttpInput {
  return gitInput("upload-pack", gzipSync(Buffer.from(text, "latin1")), { "git-protocol": "version=2", "content-encoding": "gzip" });
}

/** Creates refs at the last of `objects`. */
export function pushInput(refs: readonly string[], objects: readonly RawObject[], pushOptions: readonly string[] = []): HttpInput {
  const capabilities = `\0report-status${pushOptions.length > 0 ? " push-options" : ""}`;
  const commands = refs.map((ref, at) => pkt(`${zero} ${objects.at(-1)?.oid} ${ref}${at === 0 ? capabilities : ""}`));
  const options = pushOptions.length > 0 ? `${pushOptions.map(pkt).join("")}0000` : "";
  return gitInput("receive-pack", Buffer.concat([Buffer.from(`${commands.join("")}0000${options}`, "latin1"), rawPack(objects)]));
}

function oneCommit(message?: string): RawObject[] {
  const blob = rawObject("blob", "content\n");
  const tree = treeWith("file", blob);
  return [blob, tree, commitOf(tree, message)];
}

/** `ls-refs` with prefixes of 60,000 bytes each, compressed. */
export function longPrefixes(bytes: number): HttpInput {
  return fetchInput(`${pkt("command=ls-refs\n")}0001${pkt(`ref-prefix ${"a".repeat(60_000)}\n`).repeat(Math.ceil(bytes / 60_000))}0000`);
}

/** `ls-refs` with short prefixes, compressed. */
export function manyPrefixes(count: number): HttpInput {
  return fetchInput(`${pkt("command=ls-refs\n")}0001${times(count, (at) => pkt(`ref-prefix refs/${at}\n`)).join("")}0000`);
}

/** A fetch of `want` that names objects which the repository lacks, compressed. */
export function manyHaves(count: number, want: string): HttpInput {
  const haves = times(count, (at) => pkt(`have ${String(at + 1).padStart(40, "0")}\n`)).join("");
  return fetchInput(`${pkt("command=fetch\n")}0001${pkt(`want ${want}\n`)}${haves}${pkt("done\n")}0000`);
}

/** A push of new refs below `prefix`. */
export function manyRefs(count: number, prefix = "refs/heads/many"): HttpInput {
  return pushInput(
    times(count, (at) => `${prefix}/${at}`),
    oneCommit(),
  );
}

/** A push of new refs whose names have `depth` components. */
export function deepRefs(count: number, depth: number, prefix = "refs/heads/deep"): HttpInput {
  return pushInput(
    times(count, (at) => `${prefix}-${at}${"/d".repeat(depth - 3)}`),
    oneCommit(),
  );
}

export function manyPushOptions(count: number, ref = "refs/heads/options"): HttpInput {
  return pushInput([ref], oneCommit(), times(count, String));
}

/** A push of a commit with a file below `depth` directories. */
export function deepTree(depth: number, ref = "refs/heads/deep-tree"): HttpInput {
  const blob = rawObject("blob", ref);
  const trees = nestedTrees(depth + 1, blob);
  return pushInput([ref], [blob, ...trees, commitOf(trees.at(-1) as RawObject)]);
}

export function longCommitMessage(bytes: number, ref = "refs/heads/long-message"): HttpInput {
  return pushInput([ref], oneCommit("m".repeat(bytes)));
}

function jsonInput(path: string, text: string, type = "application/json"): HttpInput {
  return { path, headers: { "content-type": type, accept: type }, body: Buffer.from(text) };
}

/** A commit through the JSON API that writes `files` files, each below `depth` directories of its own. */
export function deepPaths(files: number, depth: number, branch = "main"): HttpInput {
  const changes = times(files, (at) => ({ action: "write", path: `${depth}-${at}${"/d".repeat(depth)}`, content: `${at}` }));
  return jsonInput("-/api/commits", JSON.stringify({ branch, message: "m", author: { name: "A", email: "a@example.com" }, changes }));
}

/** A commit through the JSON API whose changes are `{},` for so many bytes. */
export function emptyJsonObjects(bytes: number): HttpInput {
  return jsonInput("-/api/commits", `{"changes":[${"{},".repeat(Math.floor((bytes - 16) / 3))}{}]}`);
}

/** A commit through the JSON API whose message has so many bytes. */
export function longJsonString(bytes: number): HttpInput {
  return jsonInput("-/api/commits", `{"message":"${"m".repeat(bytes)}"}`);
}

export function lfsBatch(count: number): HttpInput {
  const objects = times(count, (at) => ({ oid: String(at).padStart(64, "0"), size: 1 }));
  return jsonInput("info/lfs/objects/batch", JSON.stringify({ operation: "download", objects }), "application/vnd.git-lfs+json");
}

/** An LFS batch whose objects are `{},` for so many bytes. */
export function emptyLfsObjects(bytes: number): HttpInput {
  return { ...lfsBatch(0), body: Buffer.from(`{"objects":[${"{},".repeat(Math.floor((bytes - 16) / 3))}{}]}`) };
}

/** `DeleteRefs` with so many empty names, of two bytes each. */
export function emptyRepeatedFields(count: number, relativePath: string, storageName = "default"): GrpcInput {
  const field = (number: number, bytes: Buffer) => Buffer.concat([Buffer.from([(number << 3) | 2, bytes.length]), bytes]);
  const repository = field(1, Buffer.concat([field(2, Buffer.from(storageName)), field(3, Buffer.from(relativePath))]));
  const refs = Buffer.alloc(2 * count, field(3, Buffer.alloc(0)));
  return { method: "/gitaly.RefService/DeleteRefs", messages: [Buffer.concat([repository, refs])] };
}

/** Sends a request to the repository at `url`. The response's bytes are read as latin1. */
export async function sendInput(url: string, { path, headers, body }: HttpInput): Promise<{ status: number; text: string }> {
  const response = await fetch(`${url}/${path}`, { method: "POST", headers, body });
  return { status: response.status, text: Buffer.from(await response.arrayBuffer()).toString("latin1") };
}

/** Makes a call at HOST:PORT, and returns its gRPC status. */
export async function sendGrpcInput(address: string, { method, messages }: GrpcInput): Promise<{ status: number; text: string }> {
  const session = connect(`http://${address}`);
  try {
    const stream = session.request({ ":method": "POST", ":path": method, "content-type": "application/grpc", te: "trailers" });
    const ended = new Promise<IncomingHttpHeaders>((resolve, reject) => {
      session.on("error", reject);
      stream.on("error", reject).on("trailers", resolve);
      stream.on("response", (headers) => "grpc-status" in headers && resolve(headers));
      stream.on("close", () => reject(new Error("the call ended without a status")));
    });
    for (const message of messages) stream.write(frameOf(message));
    stream.end().resume();
    const trailers = await ended;
    return { status: Number(trailers["grpc-status"]), text: decodeURIComponent(String(trailers["grpc-message"] ?? "")) };
  } finally {
    session.destroy();
  }
}
