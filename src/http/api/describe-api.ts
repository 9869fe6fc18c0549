import * as z from "zod";
import type { Operation } from "./operation.ts";
import { operations } from "./operations.ts";

/** A part of the document, as JSON. */
type Json = Readonly<Record<string, unknown>>;

/** The description and an example of each path parameter. */
const pathParameterDocs: Readonly<Record<string, readonly [meaning: string, example: string]>> = {
  revision: ["A branch, a tag, a commit's id, or `HEAD`. Suffixes such as `~2` work. Slashes in it are written as `%2F`.", "main"],
  path: ["A path in the repository. Slashes may be written as `%2F`.", "README.md"],
  range: ["A range, `A...B` or `A..B`, or a single revision.", "main~1...main"],
  name: ["The name, without `refs/heads/` or `refs/tags/`. Slashes may be written as `%2F`.", "fix/typo"],
};

/** The headers that every operation takes. */
const routingParameters: readonly Json[] = [
  { name: "Gitaly-Zone", in: "header", description: "The preferred zone for a read.", schema: { type: "string" } },
  {
    name: "Gitaly-Replicas",
    in: "header",
    description: "Overrides the number of owners for this request.",
    schema: { type: "integer", minimum: 1, maximum: 9999 },
  },
];

const errorSchema = z
  .object({
    error: z.looseObject({
      code: z.string().describe("The class of the error, which follows from the status. One of the codes in docs/reference/errors.md."),
      precise_code: z.string().describe("The specific code from the same list, such as `repository_not_found` or `store_unavailable`."),
      message: z.string().describe("What went wrong, and how to fix it."),
    }),
  })
  .meta({ id: "Failure", description: "An error. Some errors have additional fields with details." });

const apiDescription = `Reads and changes a repository without a clone.
Lists have a \`Link\` header with the URL of the next page.
Names and texts are bytes in git. Those that are not valid UTF-8 have them in base64 beside the text, in a field such as \`path_base64\`.
A request can send that field instead of the text. In URLs, such bytes are percent-encoded, as in \`%FF\`.`;

let cachedOperations: Json | undefined;

/** Builds the OpenAPI document. `url` is the base URL of a repository's API; it may contain `{repository}`. */
export function describeApi(url: string): Json {
  const variables = { repository: { default: "demo/app.git", description: "The repository's path." } };
  const license = { name: "Apache-2.0", identifier: "Apache-2.0" };
  // Cached, because it blocks the event loop for some milliseconds.
  cachedOperations ??= describeOperations();
  return {
    openapi: "3.1.0",
    info: { title: "gitaly-gossip repository API", version: "1", description: apiDescription, license },
    servers: [url.includes("{repository}") ? { url, variables } : { url }],
    security: [{}, { password: [] }],
    ...cachedOperations,
  };
}

function describeOperations(): Json {
  const schemas: Record<string, unknown> = {};
  const paths: Record<string, Record<string, unknown>> = {};
  const errorResponse = { description: "The request failed.", content: jsonContent(errorSchema, schemas) };
  for (const operation of operations) {
    for (const address of pathsOf(operation)) {
      const described = describe(operation, address, errorResponse, schemas);
      paths[address] = { ...paths[address], [operation.method.toLowerCase()]: described };
    }
  }
  return { paths, components: { schemas, securitySchemes: { password: { type: "http", scheme: "basic" } } } };
}

function pathsOf({ pathTemplate, pathIsOptional }: Operation): readonly string[] {
  return pathIsOptional ? [pathTemplate.replace(/\/\{path\}$/, ""), pathTemplate] : [pathTemplate];
}

function describe(operation: Operation, address: string, errorResponse: Json, components: Record<string, unknown>): Json {
  const { id, summary, description, query, body, responses: declared } = operation;
  const isShort = address !== operation.pathTemplate;
  const responses = Object.entries(declared).map(([status, { meaning, schema, headers = [] }]) => {
    const content = schema ? jsonContent(schema, components) : { "*/*": {} };
    const named = headers.map((name) => [name, { schema: { type: "string" } }]);
    return [status, { description: meaning, ...(named.length > 0 && { headers: Object.fromEntries(named) }), content }];
  });
  return {
    // Operation ids must be unique.
    operationId: isShort ? `${id}OfRoot` : id,
    summary,
    ...(description !== undefined && { description }),
    parameters: [...pathParameters(address), ...(query ? queryParameters(query) : []), ...routingParameters],
    ...(body && { requestBody: { required: true, content: jsonContent(body, components) } }),
    responses: { ...Object.fromEntries(responses), default: errorResponse },
  };
}

function pathParameters(address: string): readonly Json[] {
  return Array.from(address.matchAll(/\{(\w+)\}/g), ([, name = ""]) => {
    const [description, example] = pathParameterDocs[name] ?? [];
    return { name, in: "path", required: true, description, schema: { type: "string", minLength: 1 }, example };
  });
}

function queryParameters(query: z.ZodType): readonly Json[] {
  const { properties = {} } = z.toJSONSchema(query, { io: "input" });
  return Object.entries(properties).map(([name, given]) => {
    const { description, ...schema } = given as Json;
    return { name, in: "query", ...(description !== undefined && { description }), schema };
  });
}

/** A JSON body with this schema. Named schemas are added to `components`. */
function jsonContent(schema: z.ZodType, components: Record<string, unknown>): Json {
  const { properties, $defs = {} } = z.toJSONSchema(z.object({ body: schema }), { io: "input" });
  const own = JSON.parse(JSON.stringify({ body: properties?.["body"], $defs }).replaceAll("#/$defs/", "#/components/schemas/")) as {
    readonly body: Json;
    readonly $defs: Json;
  };
  Object.assign(components, own.$defs);
  return { "application/json": { schema: own.body } };
}
