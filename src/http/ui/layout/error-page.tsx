import type { KnownRepository } from "../../../base/index.ts";
import type { WebError, WebResponse } from "../../site/index.ts";
import { documentResponse } from "./document.tsx";

export function errorPage(
  { status, message }: Pick<WebError, "status" | "message">,
  context: { readonly repository?: KnownRepository | undefined } = {},
): Promise<WebResponse> {
  return documentResponse(
    { title: `${status} · gitaly`, status, repository: context.repository },
    <>
      <h1>{status === 404 ? "Not found" : "Request failed"}</h1>
      <p>{message}</p>
    </>,
  );
}
