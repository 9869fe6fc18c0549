import type { z } from "zod";
import type { WebRequest } from "../web/index.ts";
import { ApiFailure } from "./api-failure.ts";
import type { BodyShare } from "./body-room.ts";

/** A node reads a whole body before it works with it. */
const maxBodyBytes = 16 * 1024 * 1024;

/** Reads the JSON of a request, which `share` makes room for. Errors: `ApiFailure`. */
export async function readBody(request: Pick<WebRequest, "headers" | "body">, share: BodyShare): Promise<unknown> {
  // A page of another site can send forms, but not this type.
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers["content-type"] ?? "")) {
    throw new ApiFailure(415, "send JSON with the header Content-Type: application/json");
  }
  const chunks: Uint8Array[] = [];
  let left = maxBodyBytes;
  for await (const chunk of request.body()) {
    left -= chunk.length;
    if (left < 0)
      throw new ApiFailure(413, "the request body exceeds 16 MiB; split the files across several commits, or push them with git");
    share.grow(chunk.length);
    chunks.push(chunk);
  }
  try {
    return JSON.parse(Buffer.concat(chunks).toString("utf8")) as unknown;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new ApiFailure(400, "the body is not valid JSON");
  }
}

/** Checks a part of a request. Errors: `ApiFailure` with the first thing that is wrong. */
export function checked<T>(schema: z.ZodType<T>, value: unknown): T {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const field = issue?.path.join(".") ?? "";
  throw new ApiFailure(400, `${field === "" ? "" : `${field}: `}${issue?.message}; /-/api/openapi.json describes every request`);
}
