import type { WebAnswer, WebRequest } from "./site.ts";

/** Whether the client has an answer with this tag already. */
export function isKnown({ headers }: Pick<WebRequest, "headers">, etag: string): boolean {
  const known = headers["if-none-match"]?.split(",").map((tag) => tag.trim().replace(/^W\//, ""));
  return known !== undefined && (known.includes(etag) || known.includes("*"));
}

/** Says that the client's answer is still right. A browser replaces the headers that it has kept, so `headers` are those of that answer. */
export function notModified(etag: string, headers: Readonly<Record<string, string>>): WebAnswer {
  // With a type, clients might try to parse the missing body.
  const { "Content-Type": _type, ...repeated } = headers;
  // Text would get a length, which clients could take for that of the answer they have.
  return { status: 304, headers: { ...repeated, ETag: etag }, body: nothing() };
}

async function* nothing(): AsyncGenerator<Uint8Array> {}
