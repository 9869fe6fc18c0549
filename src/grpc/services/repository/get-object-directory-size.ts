import { filesBelow, openForRead, totalBytes } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetObjectDirectorySize: the size of the quarantine that the request names, or else of the repository's objects, in KiB. */
export function getObjectDirectorySize(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"GetObjectDirectorySize">, call: CallContext): Promise<ResponseOf<"GetObjectDirectorySize">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const { signal } = call;
    const sizeBytes = name.quarantine
      ? await version.read(async (view) => totalBytes(await filesBelow((await view.snapshot(signal)).objectDir, signal)), signal)
      : (await version.layout(signal)).objectDirBytes;
    return { size: Math.floor(sizeBytes / 1024) };
  };
}
