import type { KnownRepository } from "../../base/index.ts";
import type { WebAnswer, WebFailure } from "../../web/index.ts";
import { documentAnswer } from "./document.tsx";

/** A page that says why there is no other one. */
export function failurePage(
  { status, message }: Pick<WebFailure, "status" | "message">,
  about: { readonly repository?: KnownRepository | undefined } = {},
): Promise<WebAnswer> {
  return documentAnswer(
    { title: `${status} · gitaly`, status, repository: about.repository },
    <>
      <h1>{status === 404 ? "Not found" : "Request failed"}</h1>
      <p>{message}</p>
    </>,
  );
}
