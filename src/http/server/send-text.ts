import type { ServerResponse } from "node:http";

/** Responds with one line of text. */
export function sendText(
  { response, headers }: { readonly response: ServerResponse; readonly headers: Readonly<Record<string, string>> },
  status: number,
  message: string,
  extraHeaders: Readonly<Record<string, string>> = {},
): void {
  response.writeHead(status, {
    ...headers,
    "Content-Type": "text/plain; charset=utf-8",
    "X-Content-Type-Options": "nosniff",
    ...extraHeaders,
  });
  response.end(`${message}\n`);
}
