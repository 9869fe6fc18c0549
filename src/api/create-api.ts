import { z } from "zod";
import { MemoryBudget, startDeadline } from "../base/index.ts";
import { openPolicy, unlimitedRead } from "../policy/index.ts";
import type { WebAnswer, WebRequest, WebRoute, WebSite } from "../web/index.ts";
import type { ApiDeps } from "./api-deps.ts";
import { ApiFailure } from "./api-failure.ts";
import { describeApi } from "./describe-api.ts";
import { jsonAnswer } from "./json-answer.ts";
import type { Operation } from "./operation.ts";
import { operations } from "./operations.ts";
import { apiUrl } from "./page.ts";
import { checked, readBody } from "./request-body.ts";
import { withTag } from "./with-tag.ts";

const noQuery = z.strictObject({});
const addresses = operations.map(({ method, address }) => `${method} ${address}`);
/** Git may need this long for a list. */
const maxReadMs = 60_000;

interface OwnDeps extends ApiDeps {
  readonly memory: MemoryBudget;
}

/** The JSON API: everything below `/REPOSITORY/-/api`, and its description at `/-/api/openapi.json`. */
export function createApi(deps: ApiDeps): WebSite {
  const own = { ...deps, memory: deps.memory ?? new MemoryBudget() };
  return {
    find(method, path, ofRepository) {
      const [, address = ""] = /^api(?:\/(.*))?$/s.exec(path) ?? [];
      if (path !== "api" && !path.startsWith("api/")) return undefined;
      return ofRepository ? routeOf(method, address, own) : aboutNode(address);
    },
    explain: async ({ status, code, message }) => new ApiFailure(status, message, { code }).answer,
  };
}

/** Everybody may read what the API can do. */
function aboutNode(address: string): WebRoute {
  const serve = async (request: WebRequest) => {
    if (address === "openapi.json") return withTag(request, jsonAnswer(describeApi("/{repository}/-/api")));
    return new ApiFailure(404, "the API of a repository begins with /REPOSITORY/-/api; /-/api/openapi.json describes it").answer;
  };
  return { policy: openPolicy, serve };
}

function routeOf(method: string, address: string, deps: OwnDeps): WebRoute {
  const [, name = "", rest = ""] = /^([^/]*)\/?(.*)$/s.exec(address) ?? [];
  if (address === "openapi.json") {
    return {
      policy: unlimitedRead,
      serve: async (request) => withTag(request, jsonAnswer(describeApi(apiUrl(repositoryOf(request), deps)))),
    };
  }
  if (address === "") {
    const index = async (request: WebRequest) =>
      jsonAnswer({ description: `${apiUrl(repositoryOf(request), deps)}/openapi.json`, addresses });
    return { policy: unlimitedRead, serve: index };
  }
  const there = operations.filter((operation) => isAt(operation, name, rest));
  const found = there.find((operation) => operation.method === (method === "HEAD" ? "GET" : method));
  if (!found) return { policy: unlimitedRead, serve: async () => whatExists(there).answer };
  return { policy: found.policy, serve: (request) => run(found, request, rest, deps) };
}

/** Whether an operation has the address `/name/rest`. */
function isAt({ address }: Operation, name: string, rest: string): boolean {
  const [, first, ...parts] = address.split("/");
  return first === name && parts.length > 0 === (rest !== "");
}

/** Says what a client can ask for in place of an address or a method that does not exist. */
function whatExists(there: readonly Operation[]): ApiFailure {
  if (there.length === 0) {
    return new ApiFailure(404, "no such endpoint; these exist, and openapi.json describes them", { details: { addresses } });
  }
  const methods = there.map(({ method }) => method);
  return new ApiFailure(405, "method not allowed for this endpoint", { details: { methods }, headers: { Allow: methods.join(", ") } });
}

async function run(operation: Operation, request: WebRequest, rest: string, deps: OwnDeps): Promise<WebAnswer> {
  using memory = deps.memory.reserve();
  // A write has to end, and a file or a patch takes as long as its reader.
  const mayTakeLong = operation.method !== "GET" || !operation.answers[200]?.schema;
  using deadline = mayTakeLong ? undefined : startDeadline(deps.clock, maxReadMs, request.signal);
  try {
    const query = checked(operation.query ?? noQuery, Object.fromEntries(request.query));
    const body = operation.body && (await readBody(request, operation.body, memory));
    const asked = { ...request, signal: deadline?.signal ?? request.signal, repository: repositoryOf(request), rest, query, body, memory };
    const answer = await operation.serve(asked, deps);
    return operation.method === "GET" ? withTag(request, answer) : answer;
  } catch (error) {
    if (error instanceof ApiFailure) return error.answer;
    if (!deadline?.signal.aborted || request.signal.aborted) throw error;
    return new ApiFailure(504, "the request timed out; narrow it, for example to a subdirectory").answer;
  }
}

function repositoryOf({ repository }: WebRequest): NonNullable<WebRequest["repository"]> {
  return repository as NonNullable<WebRequest["repository"]>;
}
