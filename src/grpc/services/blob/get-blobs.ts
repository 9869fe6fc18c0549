import { CodedError, mapInSlices, toByteString, trimTrailing } from "../../../base/index.ts";
import { typeOfMode } from "../../../git/index.ts";
import { mapAhead, openObject, TreeEntryFinder } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { blobMessages } from "../blob-messages.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetBlobs: the object at each revision and path, in request order. A missing one gets a message without an id. */
export function getBlobs(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"GetBlobs">, call: CallContext): AsyncGenerator<ResponseOf<"GetBlobs">> {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.revisionPaths.length === 0) throw new CodedError("invalid_argument", "empty RevisionPaths");
    const wanted = await mapInSlices(request.revisionPaths, ({ revision, path }) => {
      checkRevision(toByteString(revision));
      const whole = path.toString("latin1");
      const bytes = trimTrailing(whole, "/") || whole.slice(0, 1);
      return { revision: toByteString(revision), path: bytes, requested: { revision, path: Buffer.from(bytes, "latin1") } };
    });
    const limit = Number(request.limit);

    await using version = await openForRead(deps, name, call);
    const finder = new TreeEntryFinder(version);
    const found = (async function* () {
      for (const { revision, path, requested } of wanted) yield { requested, entry: await finder.find(revision, path, call.signal) };
    })();
    const opened = mapAhead(found, async ({ requested, entry }) => {
      if (!entry) return { head: requested, chunks: [] };
      const { oid, mode } = entry;
      if (typeOfMode(mode) === "commit")
        return { head: { ...requested, oid, mode, type: "COMMIT" as const, isSubmodule: true }, chunks: [] };
      const object = await openObject(version, oid, limit, call.signal);
      if (!object) throw new CodedError("corrupt", "git does not find the object that a tree names", { oid });
      const type = object.type === "tree" ? ("TREE" as const) : ("BLOB" as const);
      return { head: { ...requested, oid, mode, type, size: String(object.sizeBytes) }, chunks: object.chunks };
    });
    for await (const { head, chunks } of opened) yield* blobMessages(head, chunks);
  };
}
