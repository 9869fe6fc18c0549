import { type ByteString, CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { nextMessage } from "../operation/next-message.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { planMirror } from "./mirror-plan.ts";
import { remoteOf, withoutNotFound } from "./remote-of.ts";

type Request = RequestOf<"UpdateRemoteMirror">;

/** Git hosts limit the number of refs per push. */
const refsPerPush = 10;
const maxDivergentRefs = 100;
const maxPatternBytes = 4 * 1024 ** 2;

/** UpdateRemoteMirror: pushes the branches and tags of a repository to a remote. */
export function updateRemoteMirror(deps: Pick<ServicesDeps, "repositories" | "openRemote" | "storageNames">) {
  return async (requests: AsyncIterable<Request>, { signal }: CallContext): Promise<ResponseOf<"UpdateRemoteMirror">> => {
    const messages = requests[Symbol.asyncIterator]();
    const first = await nextMessage(messages);
    const name = targetRepository(first.repository, deps.storageNames);
    if (!first.remote) throw new CodedError("invalid_argument", "missing Remote");
    if (first.remote.url === "") throw new CodedError("invalid_argument", "remote is missing URL");
    const rules = { branches: await branchPatterns(first, messages), keepsDivergent: first.keepDivergentRefs };
    // A stale version would roll the mirror back.
    await using version = await deps.repositories().open(name, signal, { maxStaleMs: 0 });
    await using session = await deps.openRemote(remoteOf(first.remote, first), await version.read(async (view) => view, signal), signal);
    const { pushes, divergent } = await planMirror(
      version,
      await withoutNotFound(session.list({ headOnly: false }, signal)),
      rules,
      signal,
    );
    for (let at = 0; at < pushes.length; at += refsPerPush) {
      await withoutNotFound(session.push(pushes.slice(at, at + refsPerPush), !rules.keepsDivergent, signal));
    }
    return { divergentRefs: divergent.slice(0, maxDivergentRefs).map((ref) => Buffer.from(ref, "latin1")) };
  };
}

async function branchPatterns(first: Request, rest: AsyncIterator<Request>): Promise<readonly ByteString[]> {
  const patterns: ByteString[] = [];
  let bytes = 0;
  for (let next: IteratorResult<Request> = { value: first }; !next.done; next = await rest.next()) {
    for (const pattern of next.value.onlyBranchesMatching) {
      bytes += pattern.length + 1;
      if (bytes > maxPatternBytes) throw new CodedError("limit_exceeded", "too many branch patterns", { maxPatternBytes });
      patterns.push(pattern.toString("latin1"));
    }
  }
  return patterns;
}
