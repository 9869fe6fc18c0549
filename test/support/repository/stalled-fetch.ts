import { request } from "node:http";

/**
 * Starts a protocol v0 fetch of `want` and never finishes its request, so that a git process waits for it until `signal` aborts.
 * Resolves with the status if the node responds.
 */
export function stalledFetch(url: string, want: string, signal: AbortSignal, localAddress?: string): Promise<number | undefined> {
  return new Promise((resolve) => {
    const headers = { "content-type": "application/x-git-upload-pack-request" };
    const options = { method: "POST", headers, signal, agent: false, localAddress };
    const fetch = request(`${url}/git-upload-pack`, options, (response) => resolve(response.resume().statusCode));
    fetch.on("error", () => resolve(undefined));
    fetch.write(`0032want ${want}\n`);
  });
}
