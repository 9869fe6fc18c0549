import { unlimitedRead } from "../../policy/index.ts";
import { openForRead } from "../../repository/index.ts";
import type { WebAnswer, WebRequest } from "../../web/index.ts";
import { documentAnswer } from "../layout/document.tsx";
import { OwnersView } from "../node/owners-view.tsx";
import type { Pages } from "../page.ts";
import type { PagesDeps } from "../pages-deps.ts";
import { RepositoryFrame } from "./repository-frame.tsx";
import { repositoryOf } from "./repository-view.ts";

/** The page that says which nodes serve a repository. */
export const ownersPages: Pages = { owners: { policy: unlimitedRead, serve: ownersPage } };

async function ownersPage(request: WebRequest, _rest: string, deps: PagesDeps): Promise<WebAnswer> {
  const repository = repositoryOf(request);
  // Nobody learns from this page whether a repository exists.
  await using _version = await openForRead(deps, repository, request);
  const { cluster } = deps;
  const { clusterId } = await cluster.read();
  return await documentAnswer(
    { title: `Owners · ${repository.relativePath}`, repository },
    <RepositoryFrame repository={repository} tab="Owners">
      <h1>Owners</h1>
      {clusterId === "" ? <p>This node alone serves it.</p> : <OwnersView owners={cluster.ownersOf(repository)} />}
    </RepositoryFrame>,
  );
}
