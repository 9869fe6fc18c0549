import type { Child } from "hono/jsx";
import { CodedError, checkRelativePath } from "../../../base/index.ts";
import { localRead } from "../../../policy/admission/index.ts";
import type { WebRequest, WebResponse } from "../../site/index.ts";
import { documentResponse } from "../layout/document.tsx";
import { linkedRepository, pageUrl } from "../layout/page-url.ts";
import { plainText } from "../layout/plain-text.ts";
import type { Pages, PagesDeps } from "../page.ts";
import { clusterEvents } from "./cluster-events.ts";
import { clusterParts } from "./cluster-parts.tsx";
import { OwnersView } from "./owners-view.tsx";

/** The pages about the nodes. */
export const clusterPages: Pages = {
  cluster: { policy: localRead, serve: clusterPage },
  events: {
    policy: localRead,
    isEventStream: true,
    serve: async (request, _rest, deps) => ({
      headers: { "Content-Type": "text/event-stream", "X-Accel-Buffering": "no" },
      body: clusterEvents(request, deps),
    }),
  },
  route: { policy: localRead, serve: routePage },
};

async function clusterPage({ basePath }: WebRequest, _rest: string, { cluster }: PagesDeps): Promise<WebResponse> {
  const snapshot = await cluster.read();
  const { verdict, nodes, checks, database, events } = clusterParts(snapshot);
  return await documentResponse(
    { title: "Cluster · gitaly", basePath },
    <div data-news={`${basePath}/-/events`}>
      <h1>Cluster</h1>
      <p id="verdict" role="status">
        {verdict}
      </p>
      <p class="quiet">
        As seen by {plainText(snapshot.self)}. <span data-news-state />
        <noscript>
          <a href={`${basePath}/-/cluster`}>Refresh</a>
        </noscript>
      </p>
      <div id="nodes">{nodes}</div>
      <div class="panels">
        <section>
          <h2>Checks</h2>
          <div id="checks">{checks}</div>
        </section>
        <section>
          <h2>Events</h2>
          <div id="events">{events}</div>
        </section>
        {snapshot.clusterId !== "" && (
          <>
            <section>
              <h2>Database</h2>
              <div id="database">{database}</div>
            </section>
            <section>
              <h2>Repository lookup</h2>
              <RouteForm basePath={basePath} path="" />
            </section>
          </>
        )}
      </div>
    </div>,
  );
}

async function routePage({ query, basePath }: WebRequest, _rest: string, { cluster, storageNames }: PagesDeps): Promise<WebResponse> {
  const path = query.get("path") ?? "";
  const [storageName = ""] = storageNames;
  const pathError = path === "" ? "" : pathErrorOf(path);
  const isValid = path !== "" && pathError === "";
  return await documentResponse(
    { title: "Repository lookup · gitaly", basePath, ...(pathError !== "" && { status: 400 }) },
    <>
      <h1>Repository lookup</h1>
      <RouteForm basePath={basePath} path={path} />
      {pathError !== "" && <p class="bad">{pathError}</p>}
      {isValid && (
        <>
          <h2>
            <a href={pageUrl(linkedRepository({ storageName, relativePath: path }, { basePath }, { storageNames }))}>{plainText(path)}</a>
          </h2>
          <OwnersView owners={cluster.ownersOf({ storageName, relativePath: path })} />
        </>
      )}
    </>,
  );
}

function pathErrorOf(path: string): string {
  try {
    checkRelativePath(path);
    return "";
  } catch (error) {
    if (CodedError.is(error)) return error.message;
    throw error;
  }
}

function RouteForm({ basePath, path }: { readonly basePath: string; readonly path: string }): Child {
  return (
    <form class="fields" action={`${basePath}/-/route`}>
      <label for="path">Path</label>
      <input id="path" name="path" value={path} placeholder="demo/app.git" required />
      <button class="button" type="submit">
        Show owners
      </button>
    </form>
  );
}
