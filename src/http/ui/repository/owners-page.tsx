import { unlimitedRead } from "../../../policy/admission/index.ts";
import { openForRead } from "../../../repository/index.ts";
import type { WebRequest, WebResponse } from "../../site/index.ts";
import { documentResponse } from "../layout/document.tsx";
import { OwnersView } from "../node/owners-view.tsx";
import type { Pages, PagesDeps } from "../page.ts";
import { RepositoryFrame } from "./repository-frame.tsx";
import { repositoryOf } from "./repository-view.ts";

/** The page that says which nodes serve a repository. */
export const ownersPages: Pages = { owners: { policy: unlimitedRead, serve: ownersPage } };

async function ownersPage(request: WebRequest, _rest: string, deps: PagesDeps): Promise<WebResponse> {
  const repository = repositoryOf(request, deps);
  // Opens the repository first, so that this page does not reveal whether one exists.
  await using _version = await openForRead(deps, repository, request);
  const { cluster } = deps;
  const { clusterId } = await cluster.read();
  return await documentResponse(
    { title: `Owners · ${repository.relativePath}`, repository },
    <RepositoryFrame repository={repository} tab="Owners">
      <h1>Owners</h1>
      {clusterId === "" ? <p>This node alone serves it.</p> : <OwnersView owners={cluster.ownersOf(repository)} />}
    </RepositoryFrame>,
  );
}
