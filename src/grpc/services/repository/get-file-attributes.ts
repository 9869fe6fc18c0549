import { CodedError, displayText, nextSlice, Slices, toByteString } from "../../../base/index.ts";
import { Attributes } from "../../../operations/read/index.ts";
import type { _gitaly_GetFileAttributesResponse_AttributeInfo as AttributeInfo } from "../../../proto/gen/gitaly/GetFileAttributesResponse.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** Each may become an item of the one response. GitLab asks for one or two attributes of the files in a diff. */
const maxLookups = 200_000;

/** GetFileAttributes: the git attributes of paths at a revision. Unspecified attributes are omitted. */
export function getFileAttributes(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"GetFileAttributes">, call: CallContext): Promise<ResponseOf<"GetFileAttributes">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.revision.length === 0) throw new CodedError("invalid_argument", "revision is required");
    if (request.paths.length === 0) throw new CodedError("invalid_argument", "file paths are required");
    if (request.attributes.length === 0) throw new CodedError("invalid_argument", "attributes are required");
    if (request.paths.length * request.attributes.length > maxLookups) {
      throw new CodedError("limit_exceeded", `the paths times the attributes of a request may be at most ${maxLookups}`);
    }
    const revision = request.revision.toString("latin1");
    checkRevision(revision);
    await using version = await openForRead(deps, name, call);
    const tree = await version.describeObject(revision, { as: "tree" }, call.signal);
    if (!tree) throw new CodedError("not_found", "revision not found");
    const attributes = new Attributes(version, tree.oid);
    const attributeInfos: AttributeInfo[] = [];
    const slices = new Slices();
    for (const path of request.paths) {
      if (slices.isOver(2 + request.attributes.length / 16)) await nextSlice();
      const states = await attributes.of(toByteString(path), call.signal);
      for (const attribute of request.attributes) {
        const value = states.get(attribute);
        if (value !== undefined) attributeInfos.push({ path, attribute, value: displayText(value) });
      }
    }
    return { attributeInfos };
  };
}
