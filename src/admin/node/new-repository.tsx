import type { Child } from "hono/jsx";
import { CodedError, checkRelativePath, displayText } from "../../base/index.ts";
import { writePolicy } from "../../policy/index.ts";
import { defaultHead } from "../../refs/index.ts";
import type { WebAnswer, WebRequest } from "../../web/index.ts";
import { documentAnswer } from "../layout/document.tsx";
import { formToken, readForm } from "../layout/form-token.ts";
import { GitCommands } from "../layout/git-commands.tsx";
import { pageUrl } from "../layout/page-url.ts";
import { within } from "../layout/within.ts";
import type { PagesDeps } from "../pages-deps.ts";
import { storageOf } from "./storage-of.ts";

interface NewRepositoryProps {
  readonly storageName: string;
  readonly token: string;
  /** What the field has at first. */
  readonly path?: string;
  /** Why the last attempt failed. */
  readonly problem?: string;
}

/** The form that creates a repository. */
export function NewRepository({ storageName, token, path = "", problem }: NewRepositoryProps): Child {
  return (
    <form class="fields" method="post" action="/-/create">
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

/** Asks for the path of a new repository. */
export async function newPage(request: WebRequest, _rest: string, { storageNames, random }: PagesDeps): Promise<WebAnswer> {
  return await formPage(request, { storageName: storageOf(request.query, storageNames) }, random);
}

async function formPage(
  request: WebRequest,
  props: Omit<NewRepositoryProps, "token">,
  random: PagesDeps["random"],
  status = 200,
): Promise<WebAnswer> {
  const token = formToken(request, random);
  return await documentAnswer(
    { title: "New repository · gitaly", status, headers: token.headers },
    <>
      <h1>New repository</h1>
      <NewRepository {...props} token={token.value} />
    </>,
  );
}

/** After a change, the list of repositories has it within this time, unless the database is slow. */
const settleMs = 500;

/** Creates the repository that the form names, and shows how to use it. */
export async function createPage(request: WebRequest, _rest: string, deps: PagesDeps): Promise<WebAnswer> {
  const { signal, baseUrl } = request;
  const repositories = deps.repositories.value;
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
    const problem = problemWith(error);
    if (problem === undefined) throw error;
    return await formPage(request, { storageName: name.storageName, path, problem }, deps.random, 409);
  }
  const token = repositories.openToken([]);
  if (token) await within(deps, settleMs, (inTime) => repositories.settle(name, token, inTime), signal);
  const repository = { ...name, namesStorage: name.storageName !== deps.storageNames[0] };
  return await documentAnswer(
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

/** What people can mend by another path. */
function problemWith(error: unknown): string | undefined {
  if (CodedError.is(error, "repository_exists")) return "A repository with this path already exists.";
  return CodedError.is(error, "invalid_path") ? `Choose another path: ${error.message}.` : undefined;
}
