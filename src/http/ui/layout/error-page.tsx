import type { WebError, WebResponse } from "../../site/index.ts";
import { type DocumentLinks, documentResponse } from "./document.tsx";

export function errorPage({ status, message }: Pick<WebError, "status" | "message">, links: DocumentLinks): Promise<WebResponse> {
  return documentResponse(
    { title: `${status} · gitaly`, status, ...links },
    <>
      <h1>{status === 404 ? "Not found" : "Request failed"}</h1>
      <p>{message}</p>
    </>,
  );
}
