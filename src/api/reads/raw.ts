import { readBlobPart } from "../../content/index.ts";
import { readPolicy } from "../../policy/index.ts";
import { openForRead } from "../../repository/index.ts";
import { answerFrom, fileAnswer, type Part } from "../../web/index.ts";
import { ApiFailure } from "../api-failure.ts";
import { operation } from "../operation.ts";
import { placeOf } from "../place.ts";
import { foundAt } from "./open.ts";

/** A browser that opens a file of a repository must not take it for a page of the node. */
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
  address: "/raw/{revision}/{path}",
  summary: "Read a file",
  description: "Takes a `Range` header with one range. The `ETag` is the id of the blob.",
  answers: {
    200: { meaning: "The file, byte for byte.", headers: ["ETag"] },
    206: { meaning: "The requested byte range.", headers: ["Content-Range", "ETag"] },
  },
  serve: async (request, deps) =>
    await answerFrom(await openForRead(deps, request.repository, request), async (version) => {
      const { rest, signal } = request;
      const blob = await foundAt(placeOf(version, rest), ({ revision, path }) => version.describeObject(revision, { path }, signal));
      const { type, oid, sizeBytes } = blob;
      if (type !== "blob") throw new ApiFailure(404, "this is not a file; `tree` lists directories, `commit` shows commits");
      const read = (part: Part) => readBlobPart(version, blob, part, signal);
      const answer = await fileAnswer(request, { sizeBytes, etag: `"${oid}"`, headers: rawHeaders, read });
      if (answer.status !== 416) return answer;
      const headers = { "Content-Range": `bytes */${sizeBytes}` };
      throw new ApiFailure(416, "the range starts beyond the end of the file", { details: { size: sizeBytes }, headers });
    }),
});
