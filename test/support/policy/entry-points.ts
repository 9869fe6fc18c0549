import { createHash } from "node:crypto";
import { type Client, credentials, Metadata, type ServiceClientConstructor, type StatusObject, status } from "@grpc/grpc-js";
import { grpcToken } from "../../../src/policy/auth/index.ts";
import { grpcObject } from "../grpc/grpc-object.ts";
import { basic } from "./http-users.ts";

/** The password of every user, and the gRPC token. */
export const rightSecret = "the right secret";

/** One request, in terms that all entry points share. */
export interface Attempt {
  readonly node: { readonly grpc: string; readonly http: string };
  /** As the client writes it in its address. */
  readonly path: string;
  readonly user: string;
  /** Undefined: the request has no credentials. */
  readonly secret: string | undefined;
  /** A write creates this branch at this commit. */
  readonly branch: string;
  readonly oid: string;
}

export interface Outcome {
  /** An HTTP status or the name of a gRPC status. */
  readonly status: number | string;
  /** All that the client received besides headers. */
  readonly text: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** A way into a node, with one typical read and one typical write. */
export interface EntryPoint {
  readonly name: "gRPC" | "SSH" | "git over HTTP" | "LFS" | "JSON API" | "pages";
  readonly transport: "grpc" | "http";
  /** The RPCs whose configured limits apply to the read and to the write. */
  readonly rpcs: { readonly read: string; readonly write: string } | undefined;
  read(attempt: Attempt): Promise<Outcome>;
  write(attempt: Attempt): Promise<Outcome>;
}

async function overHttp({ node, user, secret }: Attempt, target: string, body?: Buffer | string, more = {}): Promise<Outcome> {
  const headers = { ...(secret !== undefined && { authorization: basic(user, secret) }), ...more };
  const sent = body === undefined ? {} : { method: "POST", body };
  const response = await fetch(`http://${node.http}/${target}`, { headers, redirect: "manual", ...sent });
  return { status: response.status, text: await response.text(), headers: Object.fromEntries(response.headers) };
}

const services = grpcObject["gitaly"] as Record<string, ServiceClientConstructor>;

/** Calls a method with a stock client, which neither follows redirects nor retries. */
export async function overGrpc({ node, secret }: Attempt, rpc: string, messages: readonly object[], more: object): Promise<Outcome> {
  const [service = "", method = ""] = rpc.split("/");
  const Service = services[service] as ServiceClientConstructor;
  const { path, requestSerialize, responseDeserialize } = Service.service[method] ?? fail(`no method ${rpc}`);
  const client: Client = new Service(node.grpc, credentials.createInsecure());
  const metadata = new Metadata();
  if (secret !== undefined) metadata.set("authorization", grpcToken(secret, Date.now()));
  for (const [key, value] of Object.entries(more)) metadata.set(key, value as string);
  const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, metadata);
  let text = "";
  const headers = {};
  call.on("metadata", (header: Metadata) => Object.assign(headers, header.getMap()));
  call.on("data", (message: { stdout?: Buffer; stderr?: Buffer }) => {
    text += message.stdout ? `${message.stdout}${message.stderr}` : JSON.stringify(message);
  });
  const drained = new Promise((resolve) => call.on("end", resolve).on("error", resolve));
  const ended = new Promise<StatusObject>((resolve) => call.on("status", resolve));
  for (const message of messages) call.write(message);
  call.end();
  const [{ code, details, metadata: trailer }] = await Promise.all([ended, drained]);
  client.close();
  return { status: status[code], text: text + details, headers: Object.assign(headers, trailer.getMap()) as Record<string, string> };
}

function fail(message: string): never {
  throw new Error(message);
}

/** The request of `git-receive-pack` that creates the branch. */
function push({ branch, oid }: Attempt): Buffer {
  const command = `${"0".repeat(40)} ${oid} refs/heads/${branch}\0report-status side-band-64k`;
  const emptyPack = Buffer.from("PACK\0\0\0\x02\0\0\0\0", "latin1");
  const commands = Buffer.from(`${(command.length + 4).toString(16).padStart(4, "0")}${command}0000`);
  return Buffer.concat([commands, emptyPack, createHash("sha1").update(emptyPack).digest()]);
}

const repositoryOf = ({ path }: Attempt) => ({ storageName: "default", relativePath: path });
/** What `gitaly ssh-shell` sends. */
const sshUser = ({ user }: Attempt) => ({ "gitaly-ssh-user": user });
const json = { "content-type": "application/json" };
const formToken = "0".repeat(32);

export const entryPoints: readonly EntryPoint[] = [
  {
    name: "gRPC",
    transport: "grpc",
    rpcs: { read: "CommitService/FindCommit", write: "OperationService/UserCreateBranch" },
    read: (attempt) =>
      overGrpc(attempt, "CommitService/FindCommit", [{ repository: repositoryOf(attempt), revision: Buffer.from("main") }], {}),
    write: (attempt) => {
      const user = { glId: "user-1", glUsername: attempt.user, name: Buffer.from("A"), email: Buffer.from("a@example.com") };
      const branch = { branchName: Buffer.from(attempt.branch), startPoint: Buffer.from(attempt.oid) };
      return overGrpc(attempt, "OperationService/UserCreateBranch", [{ repository: repositoryOf(attempt), user, ...branch }], {});
    },
  },
  {
    name: "SSH",
    transport: "grpc",
    rpcs: { read: "SSHService/SSHUploadPack", write: "SSHService/SSHReceivePack" },
    read: (attempt) =>
      overGrpc(
        attempt,
        "SSHService/SSHUploadPack",
        [{ repository: repositoryOf(attempt) }, { stdin: Buffer.from("0000") }],
        sshUser(attempt),
      ),
    write: (attempt) => {
      const messages = [{ repository: repositoryOf(attempt), glId: attempt.user }, { stdin: push(attempt) }];
      return overGrpc(attempt, "SSHService/SSHReceivePack", messages, sshUser(attempt));
    },
  },
  {
    name: "git over HTTP",
    transport: "http",
    rpcs: { read: "SmartHTTPService/InfoRefsUploadPack", write: "SmartHTTPService/PostReceivePack" },
    read: (attempt) => overHttp(attempt, `${attempt.path}/info/refs?service=git-upload-pack`),
    write: (attempt) =>
      overHttp(attempt, `${attempt.path}/git-receive-pack`, push(attempt), { "content-type": "application/x-git-receive-pack-request" }),
  },
  {
    name: "LFS",
    transport: "http",
    rpcs: undefined,
    read: (attempt) => overHttp(attempt, `${attempt.path}/info/lfs/locks`),
    write: (attempt) => overHttp(attempt, `${attempt.path}/info/lfs/locks`, JSON.stringify({ path: attempt.branch }), json),
  },
  {
    name: "JSON API",
    transport: "http",
    rpcs: { read: "CommitService/FindCommit", write: "OperationService/UserCreateBranch" },
    read: (attempt) => overHttp(attempt, `${attempt.path}/-/api/commit/main`),
    write: (attempt) =>
      overHttp(attempt, `${attempt.path}/-/api/branches`, JSON.stringify({ name: attempt.branch, target: attempt.oid }), json),
  },
  {
    name: "pages",
    transport: "http",
    rpcs: { read: "CommitService/ListCommits", write: "RepositoryService/CreateRepository" },
    read: (attempt) => overHttp(attempt, `${attempt.path}/-/commits/main`),
    // The only write of the pages creates a repository.
    write: (attempt) =>
      overHttp(attempt, "-/create", String(new URLSearchParams({ token: formToken, path: attempt.path })), {
        cookie: `gitaly-form=${formToken}`,
      }),
  },
];
