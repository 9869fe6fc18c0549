import { createHash } from "node:crypto";
import * as z from "zod";
import { MemoryBudget, startDeadline } from "../../base/index.ts";
import { openPolicy, unlimitedRead } from "../../policy/admission/index.ts";
import { matchesEtag, notModified, type WebRequest, type WebResponse, type WebRoute, type WebSite } from "../site/index.ts";
import { ApiError } from "./api-error.ts";
import { describeApi } from "./describe-api.ts";
import { jsonResponse } from "./json-response.ts";
import type { ApiDeps, Operation } from "./operation.ts";
import { operations } from "./operations.ts";
import { apiUrl } from "./page.ts";
import { readBody, validate } from "./request-body.ts";

const noQuery = z.strictObject({});
const addresses = operations.map(({ method, pathTemplate }) => `${method} ${pathTemplate}`);
/** Timeout of reads that return JSON. Git may need this long for a list. */
const readTimeoutMs = 60_000;

interface RouteDeps extends ApiDeps {
  readonly memory: MemoryBudget;
}

/** The JSON API: everything below `/REPOSITORY/-/api`, and its description at `/-/api/openapi.json`. */
export function createApi(deps: ApiDeps): WebSite {
  const routeDeps = { ...deps, memory: deps.memory ?? new MemoryBudget() };
  return {
    find(method, path, hasRepository) {
      const [, address = ""] = /^api(?:\/(.*))?$/s.exec(path) ?? [];
      if (path !== "api" && !path.startsWith("api/")) return undefined;
      return hasRepository ? routeOf(method, address, routeDeps) : nodeRoute(address);
    },
    errorResponse: async ({ status, code, message }) => new ApiError(status, message, { code }).response,
  };
}

/** The API description is public. */
function nodeRoute(address: string): WebRoute {
  const serve = async (request: WebRequest) => {
    if (address === "openapi.json") return withEtag(request, jsonResponse(describeApi(`${request.basePath}/{repository}/-/api`)));
    return new ApiError(404, "the API of a repository begins with /REPOSITORY/-/api; /-/api/openapi.json describes it").response;
  };
  return { policy: openPolicy, serve };
}

function routeOf(method: string, address: string, deps: RouteDeps): WebRoute {
  const [, name = "", rest = ""] = /^([^/]*)\/?(.*)$/s.exec(address) ?? [];
  const urlOf = (request: WebRequest) => apiUrl({ ...request, repository: repositoryOf(request) }, deps);
  if (address === "openapi.json") {
    return {
      policy: unlimitedRead,
      serve: async (request) => withEtag(request, jsonResponse(describeApi(urlOf(request)))),
    };
  }
  if (address === "") {
    const index = async (request: WebRequest) => jsonResponse({ description: `${urlOf(request)}/openapi.json`, addresses });
    return { policy: unlimitedRead, serve: index };
  }
  const matching = operations.filter((operation) => matchesPath(operation, name, rest));
  const found = matching.find((operation) => operation.method === (method === "HEAD" ? "GET" : method));
  if (!found) return { policy: unlimitedRead, serve: async () => noRouteError(matching).response };
  return { policy: found.policy, serve: (request) => run(found, request, rest, deps) };
}

/** Whether an operation's path matches `/name/rest`. */
function matchesPath({ pathTemplate }: Operation, name: string, rest: string): boolean {
  const [, first, ...parts] = pathTemplate.split("/");
  return first === name && parts.length > 0 === (rest !== "");
}

/** The 404 or 405 error, which lists the endpoints or methods that exist. */
function noRouteError(matching: readonly Operation[]): ApiError {
  if (matching.length === 0) {
    return new ApiError(404, "no such endpoint; these exist, and openapi.json describes them", { details: { addresses } });
  }
  const methods = matching.map(({ method }) => method);
  return new ApiError(405, "method not allowed for this endpoint", { details: { methods }, headers: { Allow: methods.join(", ") } });
}

async function run(operation: Operation, request: WebRequest, rest: string, deps: RouteDeps): Promise<WebResponse> {
  using memory = deps.memory.reserve();
  // No timeout for a write, which must finish, or for a file or patch, which streams at the client's pace.
  const mayTakeLong = operation.method !== "GET" || !operation.responses[200]?.schema;
  using deadline = mayTakeLong ? undefined : startDeadline(deps.clock, readTimeoutMs, request.signal);
  try {
    const query = validate(operation.query ?? noQuery, Object.fromEntries(request.query));
    const body = operation.body && (await readBody(request, operation.body, memory));
    const apiRequest = {
      ...request,
      signal: deadline?.signal ?? request.signal,
      repository: repositoryOf(request),
      rest,
      query,
      body,
      memory,
    };
    const response = await operation.serve(apiRequest, deps);
    return operation.method === "GET" ? withEtag(request, response) : response;
  } catch (error) {
    if (error instanceof ApiError) return error.response;
    if (!deadline?.signal.aborted || request.signal.aborted) throw error;
    return new ApiError(504, "the request timed out; narrow it, for example to a subdirectory").response;
  }
}

function repositoryOf({ repository }: WebRequest): NonNullable<WebRequest["repository"]> {
  return repository as NonNullable<WebRequest["repository"]>;
}

/** Adds an ETag to a response, or returns 304 if the request's `If-None-Match` matches it. */
function withEtag(request: Pick<WebRequest, "headers">, response: WebResponse): WebResponse {
  const { status = 200, headers = {}, body } = response;
  if (status !== 200 || headers["ETag"] !== undefined || !(typeof body === "string" || body instanceof Uint8Array)) return response;
  const etag = `"${createHash("sha256")
    .update(body)
    .update(headers["Link"] ?? "")
    .digest("base64url")
    .slice(0, 27)}"`;
  return matchesEtag(request, etag) ? notModified(etag, headers) : { ...response, headers: { ...headers, ETag: etag } };
}
