import { type ByteString, CodedError, toByteString } from "../base/index.ts";
import { GitalyClient } from "../client/index.ts";
import { openBundle } from "../git/index.ts";
import type { RemoteName, RemoteRepository } from "../grpc/services/index.ts";
import type { ClientTls } from "../network/index.ts";

/** Gitaly sends no response header before its first message, for which git may have to count a large repository's objects. */
const answerTimeoutMs = 30 * 60_000;
const maxPatternBytes = 3 * 1024 ** 2;
const maxRefs = 1_000_000;

export interface StorageClientOptions {
  readonly tls: () => ClientTls;
  /** Maximum size of a download. */
  readonly maxBytes: number;
}

/** Opens a client for a repository in another storage, whose address has one of GitLab's forms. Errors: `invalid_argument`. */
export function storageClient({ address, token, ...repository }: RemoteName, { tls, maxBytes }: StorageClientOptions): RemoteRepository {
  const url = address.replace(/^(?:tcp:\/\/|dns:(?:\/\/\/)?)/, "grpc://").replace(/^(?:tls:\/\/|dns\+tls:(?:\/\/\/)?)/, "grpcs://");
  const client = new GitalyClient({ addresses: url, answerTimeoutMs, tls, ...(token === "" ? {} : { token }) });
  return {
    describe: async (signal) => {
      if (!(await client.repository.repositoryExists({ repository }, { signal })).exists) return undefined;
      const { format } = await client.repository.objectFormat({ repository }, { signal });
      const { name } = await client.ref.findDefaultBranchName({ repository, headOnly: true }, { signal });
      return { objectFormat: format === "OBJECT_FORMAT_SHA256" ? "sha256" : "sha1", head: name.toString("latin1") };
    },
    hasBranches: async (signal) => (await client.repository.hasLocalBranches({ repository }, { signal })).value,
    findCommit: async (revision, signal) => {
      const { commit } = await client.commit.findCommit({ repository, revision: bytes(revision) }, { signal });
      if (!commit || /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(commit.id)) return commit?.id;
      throw new CodedError("internal", "the other storage sent a malformed commit id");
    },
    branchesAndTags: async (signal) => {
      const names: ByteString[] = [];
      const patterns = ["refs/heads/", "refs/tags/"].map(bytes);
      for await (const { references } of client.ref.listRefs({ repository, patterns }, { signal })) {
        for (const { name } of references) names.push(name.toString("latin1"));
        if (names.length > maxRefs) throw new CodedError("limit_exceeded", "the source has too many branches and tags", { maxRefs });
      }
      return names;
    },
    refWith: async (oid, signal) => {
      const { refs } = await client.ref.findRefsByOID({ repository, oid, refPatterns: ["refs/"], limit: 1 }, { signal });
      // The response is text, in which a name that is not UTF-8 is mangled.
      if (refs[0] !== undefined && !refs[0].includes("\ufffd")) return toByteString(refs[0]);
      for await (const { branchNames } of client.ref.listBranchNamesContainingCommit({ repository, commitId: oid, limit: 1 }, { signal })) {
        if (branchNames[0]) return `refs/heads/${branchNames[0].toString("latin1")}`;
      }
      return undefined;
    },
    bundle: async (patterns, signal) => {
      // Gitaly sends no response header before the end of the request, so all patterns must fit into one message.
      const fits = patterns !== undefined && patterns.reduce((sum, { length }) => sum + length + 4, 0) <= maxPatternBytes;
      const messages = fits
        ? client.repository.createBundleFromRefList({ repository, patterns: patterns.map(bytes) }, { signal })
        : client.repository.createBundle({ repository }, { signal });
      try {
        const bundle = await openBundle(dataOf(messages, maxBytes));
        if (bundle.refs.size > 0) return bundle;
        // Git writes a header without refs before it fails. Only the call's status tells whether the source is empty.
        for await (const _unread of bundle.pack);
      } catch (error) {
        // Only the message is the same in all servers.
        if (!CodedError.is(error) || !error.message.includes("refusing to create empty bundle")) throw error;
      }
      return undefined;
    },
    customHooks: (signal) => dataOf(client.repository.getCustomHooks({ repository }, { signal }), maxBytes),
    [Symbol.asyncDispose]: () => client.close(),
  };
}

function bytes(text: ByteString): Buffer {
  return Buffer.from(text, "latin1");
}

async function* dataOf(messages: AsyncIterable<{ readonly data: Uint8Array }>, maxBytes: number): AsyncGenerator<Uint8Array> {
  let received = 0;
  for await (const { data } of messages) {
    received += data.length;
    if (received > maxBytes) throw new CodedError("limit_exceeded", "the other storage sends more than git.max_push_bytes", { maxBytes });
    yield data;
  }
}
