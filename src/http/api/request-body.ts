import type { z } from "zod";
import { type LongArray, type MemoryReservation, nextSlice, outlineJson, parseJson } from "../../base/index.ts";
import type { WebRequest } from "../site/index.ts";
import { ApiError } from "./api-error.ts";

/** Bodies are buffered whole before they are processed. */
const maxBodyBytes = 16 * 1024 * 1024;
/** The most items of an array. */
export const maxItems = 100_000;
/** So many file changes fit in, with all their fields. */
const maxValues = 6 * maxItems;
/** Only an array that is a field of the body can be parsed in parts. */
const maxValuesAtOnce = 20_000;
/** A body is in memory as chunks, joined, as text and as parsed strings. */
const copies = 4;
const valueOverheadBytes = 100;

/** Reads the JSON of a request and validates it. `memory` gets what it takes. Errors: `ApiError`, `limit_exceeded`. */
export async function readBody<T>(
  request: Pick<WebRequest, "headers" | "body">,
  schema: z.ZodType<T>,
  memory: MemoryReservation,
): Promise<T> {
  // Prevents CSRF: a cross-site form cannot send this content type.
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers["content-type"] ?? "")) {
    throw new ApiError(415, "send JSON with the header Content-Type: application/json");
  }
  const chunks: Uint8Array[] = [];
  const { values, largestPart, longArray } = await outlineJson(collect(request.body(), chunks, memory), maxValues);
  if (largestPart > maxValuesAtOnce) {
    throw new ApiError(413, `the JSON may have at most ${maxValuesAtOnce} values in an item of its longest array, or outside that array`);
  }
  memory.grow(values * valueOverheadBytes);
  const text = Buffer.concat(chunks.splice(0));
  return longArray ? await readInParts(text, longArray, schema) : validate(schema, parsed(text.toString("utf8")));
}

/** Passes the body on, and keeps it in `chunks`. */
async function* collect(body: AsyncIterable<Uint8Array>, chunks: Uint8Array[], memory: MemoryReservation): AsyncGenerator<Uint8Array> {
  let left = maxBodyBytes;
  for await (const chunk of body) {
    left -= chunk.length;
    if (left < 0) throw new ApiError(413, "the request body exceeds 16 MiB; split the files across several commits, or push them with git");
    memory.grow(copies * chunk.length + valueOverheadBytes);
    chunks.push(chunk);
    yield chunk;
  }
}

/** Validates the body once with each part of its long array, and lets the event loop run in between. */
async function readInParts<T>(text: Buffer, { name, borders }: LongArray, schema: z.ZodType<T>): Promise<T> {
  const rest = parsed(`${text.toString("utf8", 0, borders[0])}[${text.toString("utf8", borders.at(-1))}`) as object;
  const field = parsed(text.toString("utf8", ...name)) as string;
  const items: unknown[] = [];
  let body: Record<string, unknown> = {};
  for (const [index, end] of borders.slice(1).entries()) {
    await nextSlice();
    const part = parsed(`[${text.toString("utf8", (borders[index] as number) + 1, end)}]`) as unknown[];
    // Two commas, or one before the closing bracket.
    if (part.length === 0) throw notJson();
    if (items.length + part.length > maxItems)
      throw new ApiError(400, `${field.slice(0, 200)}: an array may have at most ${maxItems} items`);
    body = validate(schema, { ...rest, [field]: part }, { field, firstIndex: items.length }) as Record<string, unknown>;
    items.push(...(body[field] as unknown[]));
  }
  return { ...body, [field]: items } as T;
}

function parsed(text: string): unknown {
  // Windows tools write a BOM, which RFC 8259 allows a parser to ignore.
  const value = parseJson(text.replace(/^\ufeff/, ""));
  if (value === undefined) throw notJson();
  return value;
}

function notJson(): ApiError {
  return new ApiError(400, "the body is not valid JSON");
}

/** Checks a part of a request. `part` says where the items of an array begin that is incomplete. Errors: `ApiError` with the first problem. */
export function validate<T>(schema: z.ZodType<T>, value: unknown, part?: { readonly field: string; readonly firstIndex: number }): T {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const path = [...(issue?.path ?? [])];
  if (part && path[0] === part.field && typeof path[1] === "number") path[1] += part.firstIndex;
  const field = path.join(".");
  throw new ApiError(400, `${field === "" ? "" : `${field}: `}${issue?.message}; /-/api/openapi.json describes every request`);
}
