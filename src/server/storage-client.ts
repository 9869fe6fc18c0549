import { GitalyClient } from "../client/index.ts";
import type { ClientTls } from "../network/index.ts";
import type { OtherStorage, StorageServer } from "../services/index.ts";

/** Gitaly sends no response header before its first message, for which git may have to count a large repository's objects. */
const answerTimeoutMs = 30 * 60_000;

/** Opens a client for the server of another storage, whose address has one of GitLab's forms. Errors: `invalid_argument`. */
export function storageClient({ address, token }: StorageServer, tls: () => ClientTls): OtherStorage {
  const url = address.replace(/^(?:tcp:\/\/|dns:(?:\/\/\/)?)/, "grpc://").replace(/^(?:tls:\/\/|dns\+tls:(?:\/\/\/)?)/, "grpcs://");
  const client = new GitalyClient({ addresses: url, answerTimeoutMs, tls, ...(token === "" ? {} : { token }) });
  const bytesOf = async function* (messages: AsyncIterable<{ readonly data: Uint8Array }>): AsyncGenerator<Uint8Array> {
    for await (const { data } of messages) yield data;
  };
  return {
    describe: async (repository, signal) => {
      if (!(await client.repository.repositoryExists({ repository }, { signal })).exists) return undefined;
      const { format } = await client.repository.objectFormat({ repository }, { signal });
      const { name } = await client.ref.findDefaultBranchName({ repository, headOnly: true }, { signal });
      return { objectFormat: format === "OBJECT_FORMAT_SHA256" ? "sha256" : "sha1", head: name.toString("latin1") };
    },
    bundle: (repository, signal) => bytesOf(client.repository.createBundle({ repository }, { signal })),
    customHooks: (repository, signal) => bytesOf(client.repository.getCustomHooks({ repository }, { signal })),
    [Symbol.asyncDispose]: () => client.close(),
  };
}
