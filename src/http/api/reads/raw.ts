import { readBlobRange } from "../../../operations/read/index.ts";
import { readPolicy } from "../../../policy/admission/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type ByteRange, fileResponse, responseFrom } from "../../site/index.ts";
import { ApiError } from "../api-error.ts";
import { operation } from "../operation.ts";
import { parseRevisionAndPath } from "../revision-and-path.ts";
import { findOrThrow } from "./open.ts";

/** Browsers must not treat a repository's file as a page of this origin. */
const rawHeaders = {
  "Content-Type": "application/octet-stream",
  "X-Content-Type-Options": "nosniff",
  "Content-Security-Policy": "default-src 'none'; sandbox; frame-ancestors 'none'",
};

/** Reads a file. */
export const readFile = operation({
  id: "readFile",
  policy: readPolicy("CommitService/TreeEntry"),
  method: "GET",
  pathTemplate: "/raw/{revision}/{path}",
  summary: "Read a file",
  description: "Takes a `Range` header with one range. The `ETag` is the id of the blob.",
  responses: {
    200: { meaning: "The file, byte for byte.", headers: ["ETag"] },
    206: { meaning: "The requested byte range.", headers: ["Content-Range", "ETag"] },
  },
  serve: async (request, deps) =>
    await responseFrom(await openForRead(deps, request.repository, request), async (version) => {
      const { rest, signal } = request;
      const blob = await findOrThrow(parseRevisionAndPath(version, rest), ({ revision, path }) =>
        version.describeObject(revision, { path }, signal),
      );
      const { type, oid, sizeBytes } = blob;
      if (type !== "blob") throw new ApiError(404, "this is not a file; `tree` lists directories, `commit` shows commits");
      const read = (range: ByteRange) => readBlobRange(version, blob, range, signal);
      const response = await fileResponse(request, { sizeBytes, etag: `"${oid}"`, headers: rawHeaders, read });
      if (response.status !== 416) return response;
      const headers = { "Content-Range": `bytes */${sizeBytes}` };
      throw new ApiError(416, "the range starts beyond the end of the file", { details: { size: sizeBytes }, headers });
    }),
});
