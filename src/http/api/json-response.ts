import type { WebResponse } from "../site/index.ts";

/** A JSON response that is easy to read and grep: an array has one line per item. */
export function jsonResponse(value: unknown, head: Omit<WebResponse, "body"> = {}): WebResponse {
  const items = Array.isArray(value) && value.length > 0 ? value : undefined;
  const text = items ? `[\n${items.map((item) => JSON.stringify(item)).join(",\n")}\n]` : JSON.stringify(value, undefined, 2);
  return { ...head, headers: { "Content-Type": "application/json", ...head.headers }, body: `${text}\n` };
}
