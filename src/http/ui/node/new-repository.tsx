import type { Child } from "hono/jsx";
import { CodedError, checkRelativePath, displayText } from "../../../base/index.ts";
import { writePolicy } from "../../../policy/admission/index.ts";
import { defaultHead } from "../../../refs/index.ts";
import type { WebRequest, WebResponse } from "../../site/index.ts";
import { csrfToken, readForm } from "../layout/csrf-token.ts";
import { documentResponse } from "../layout/document.tsx";
import { GitCommands } from "../layout/git-commands.tsx";
import { linkedRepository, pageUrl } from "../layout/page-url.ts";
import { withTimeLimit } from "../layout/with-time-limit.ts";
import type { PagesDeps } from "../page.ts";
import { storageOf } from "./visible-repositories.ts";

interface NewRepositoryProps {
  readonly basePath: string;
  readonly storageName: string;
  readonly token: string;
  /** The initial value of the field. */
  readonly path?: string;
  /** Why the last attempt failed. */
  readonly problem?: string;
}

/** The form that creates a repository. */
export function NewRepository({ basePath, storageName, token, path = "", problem }: NewRepositoryProps): Child {
  return (
    <form class="fields" method="post" action={`${basePath}/-/create`}>
      <input type="hidden" name="token" value={token} />
      <input type="hidden" name="storage" value={storageName} />
      <label>
        Path{" "}
        <input name="path" value={path} placeholder="demo/app.git" required maxlength={1024} spellcheck={false} autocapitalize="none" />
      </label>
      <button type="submit" class="button">
        Create
      </button>
      {problem !== undefined && (
        <p class="notice" role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}

/** The page with the form for a new repository. */
export async function newPage(request: WebRequest, _rest: string, { storageNames, random }: PagesDeps): Promise<WebResponse> {
  return await formPage(request, { storageName: storageOf(request.query, storageNames) }, random);
}

async function formPage(
  request: WebRequest,
  props: Omit<NewRepositoryProps, "basePath" | "token">,
  random: PagesDeps["random"],
  status = 200,
): Promise<WebResponse> {
  const { basePath } = request;
  const token = csrfToken(request, random);
  return await documentResponse(
    { title: "New repository · gitaly", basePath, status, headers: token.headers },
    <>
      <h1>New repository</h1>
      <NewRepository {...props} basePath={basePath} token={token.value} />
    </>,
  );
}

/** How long to wait for the catalog to list the new repository. Enough unless the database is slow. */
const catalogWaitMs = 500;

/** Creates the repository that the form names, and shows how to use it. */
export async function createPage(request: WebRequest, _rest: string, deps: PagesDeps): Promise<WebResponse> {
  const { signal, baseUrl } = request;
  const repositories = deps.repositories();
  const form = await readForm(request);
  const path = (form.get("path") ?? "").trim();
  const name = { storageName: storageOf(form, deps.storageNames), relativePath: path };
  try {
    checkRelativePath(path);
    // No node has a new repository cached, so there is no owner to prefer.
    await request.create({ ...writePolicy("RepositoryService/CreateRepository"), routed: false }, name, ({ caller }) =>
      repositories.create(name, { objectFormat: "sha1", head: defaultHead, headChosen: false }, signal, caller),
    );
  } catch (error) {
    const problem = formErrorMessage(error);
    if (problem === undefined) throw error;
    return await formPage(request, { storageName: name.storageName, path, problem }, deps.random, 409);
  }
  const token = repositories.openToken([]);
  if (token)
    await withTimeLimit(deps, catalogWaitMs, (deadlineSignal) => repositories.awaitCatalogWrite(name, token, deadlineSignal), signal);
  const repository = linkedRepository(name, request, deps);
  return await documentResponse(
    { title: `${path} · gitaly`, status: 201, repository },
    <>
      <h1>Created {path}</h1>
      <GitCommands repository={repository} branch={displayText(defaultHead).replace("refs/heads/", "")} baseUrl={baseUrl} />
      <p>
        <a href={pageUrl(repository)}>Open the repository</a>
      </p>
    </>,
  );
}

/** The message for errors that the user can fix by choosing another path. */
function formErrorMessage(error: unknown): string | undefined {
  if (CodedError.is(error, "repository_exists")) return "A repository with this path already exists.";
  return CodedError.is(error, "invalid_path") ? `Choose another path: ${error.message}.` : undefined;
}
