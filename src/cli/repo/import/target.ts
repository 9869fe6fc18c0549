import { type ByteString, CodedError, type LfsObjectId } from "../../../base/index.ts";
import { digestOfRefs, type ObjectFormat, type ProtectedBranches, type RefUpdate, type SymbolicRefs } from "../../../refs/index.ts";
import type { CliClient } from "../../client.ts";
import { type PushRejections, parsePushReport, pushCommands } from "./push-protocol.ts";
import type { SourceRefs } from "./source-refs.ts";

/** The refs of a repository in the cluster. */
export interface TargetRefs {
  readonly objectFormat: ObjectFormat;
  /** The ref that HEAD names. */
  readonly head: ByteString;
  /** Without the symbolic ones. */
  readonly refs: ReadonlyMap<ByteString, string>;
  readonly symbolicRefs: SymbolicRefs;
  readonly protectedBranches: ProtectedBranches;
}

export interface PushRequest {
  readonly relativePath: string;
  readonly objectFormat: ObjectFormat;
  readonly updates: readonly RefUpdate[];
  /** Undefined if all updates are deletions. */
  readonly pack: AsyncIterable<Uint8Array> | undefined;
}

const oidsPerRequest = 1000;
const branches = "refs/heads/";
/** A report has one line per ref. */
const maxReportBytes = 1024 * 1024 * 1024;

/** The repositories of one storage, as an import sees them. */
export class Target {
  readonly #storageName: string;
  readonly #client: CliClient;

  constructor(storageName: string, client: CliClient) {
    this.#storageName = storageName;
    this.#client = client;
  }

  /** Undefined if there is no such repository. */
  async read(relativePath: string, signal: AbortSignal): Promise<TargetRefs | undefined> {
    const repository = { storageName: this.#storageName, relativePath };
    const info = await this.#client.cluster.getRepository({ repository }, { signal }).catch(undefinedIfMissing);
    if (!info?.repository) return undefined;
    const { objectFormat, defaultBranch } = info.repository;
    const symbolicRefs = new Map(info.symbolicRefs.map(({ name, target }) => [name.toString("latin1"), target.toString("latin1")]));
    const refs = new Map<ByteString, string>();
    const request = { repository, patterns: [Buffer.from("refs/")] };
    for await (const { references } of this.#client.ref.listRefs(request, { signal })) {
      for (const { name, target } of references) refs.set(name.toString("latin1"), target);
    }
    for (const name of symbolicRefs.keys()) refs.delete(name);
    const head = `${branches}${defaultBranch.toString("latin1")}`;
    const protectedBranches = info.protectedBranches.map((pattern) => pattern.toString("latin1"));
    return { objectFormat: objectFormat === "sha256" ? "sha256" : "sha1", head, refs, symbolicRefs, protectedBranches };
  }

  /** Creates an empty repository. Errors: `repository_exists`. */
  async create(
    relativePath: string,
    { objectFormat, head }: Pick<SourceRefs, "objectFormat" | "head">,
    signal: AbortSignal,
  ): Promise<void> {
    const branch = head?.startsWith(branches) ? head.slice(branches.length) : "";
    await this.#client.repository.createRepository(
      {
        repository: { storageName: this.#storageName, relativePath },
        objectFormat: objectFormat === "sha256" ? "OBJECT_FORMAT_SHA256" : "OBJECT_FORMAT_SHA1",
        defaultBranch: Buffer.from(branch, "latin1"),
      },
      { signal },
    );
  }

  /** Errors: `failed_precondition` if the refs have changed since they were read, `not_built_yet` from an earlier release. */
  async removeUnchanged(relativePath: string, { refs }: TargetRefs, signal: AbortSignal): Promise<void> {
    const repository = { storageName: this.#storageName, relativePath };
    await this.#client.cluster.removeUnchangedRepository({ repository, refsDigest: digestOfRefs(refs) }, { signal });
  }

  /** Those of `objects` that the repository lacks; all if it does not exist. Undefined if the node's release cannot import LFS objects. */
  async missingLfsObjects<T extends LfsObjectId>(
    relativePath: string,
    objects: readonly T[],
    signal: AbortSignal,
  ): Promise<readonly T[] | undefined> {
    const repository = { storageName: this.#storageName, relativePath };
    const missing = new Set<string>();
    try {
      for (let at = 0; at < objects.length; at += oidsPerRequest) {
        const oids = objects.slice(at, at + oidsPerRequest).map(({ oid }) => oid);
        for (const oid of (await this.#client.cluster.findMissingLfsObjects({ repository, oids }, { signal })).oids) missing.add(oid);
      }
    } catch (error) {
      if (CodedError.is(error, "not_built_yet")) return undefined;
      if (CodedError.is(error, "not_found")) return objects;
      throw error;
    }
    return objects.filter(({ oid }) => missing.has(oid));
  }

  /** Errors: `invalid_argument` if the object is too large, or `content` does not match it. */
  async uploadLfsObject(
    relativePath: string,
    { oid, size }: LfsObjectId,
    content: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
  ): Promise<void> {
    const repository = { storageName: this.#storageName, relativePath };
    const requests = async function* () {
      yield { repository, oid, size: String(size) };
      for await (const data of content) yield { data };
    };
    await this.#client.cluster.uploadLfsObject(requests(), { signal });
  }

  /** Points HEAD at another branch. */
  async setHead(relativePath: string, head: ByteString, signal: AbortSignal): Promise<void> {
    const repository = { storageName: this.#storageName, relativePath };
    const defaultBranch = Buffer.from(head.slice(branches.length), "latin1");
    await this.#client.cluster.setDefaultBranch({ repository, defaultBranch }, { signal });
  }

  /** Points a symbolic ref at `target`; without one, removes it. */
  async setSymbolicRef(relativePath: string, ref: ByteString, target: ByteString | undefined, signal: AbortSignal): Promise<void> {
    const repository = { storageName: this.#storageName, relativePath };
    const symbolicRef = { name: Buffer.from(ref, "latin1"), target: Buffer.from(target ?? "", "latin1") };
    await this.#client.cluster.setSymbolicRef({ repository, symbolicRef }, { signal });
  }

  /** Pushes updates with the pack that they need. @returns the reasons for rejected refs. */
  async push({ relativePath, objectFormat, updates, pack }: PushRequest, signal: AbortSignal): Promise<PushRejections> {
    const repository = { storageName: this.#storageName, relativePath };
    const requests = async function* () {
      yield { repository, glId: "gitaly-import" };
      const commands = pushCommands(updates, objectFormat);
      for (let at = 0; at < commands.length; at += messageBytes) yield { data: commands.subarray(at, at + messageBytes) };
      if (pack) for await (const data of pack) yield { data };
    };
    const report: Uint8Array[] = [];
    let reportBytes = 0;
    for await (const { data } of this.#client.smartHttp.postReceivePack(requests(), { signal })) {
      reportBytes += data.length;
      if (reportBytes > maxReportBytes) throw new CodedError("protocol_error", "the push response is too large");
      report.push(data);
    }
    return parsePushReport(Buffer.concat(report), updates);
  }
}

const messageBytes = 128 * 1024;

function undefinedIfMissing(error: unknown): undefined {
  if (CodedError.is(error, "not_found")) return undefined;
  throw error;
}
