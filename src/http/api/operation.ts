import type { z } from "zod";
import type { Clock, MemoryBudget, MemoryReservation } from "../../base/index.ts";
import type { LfsWriter } from "../../operations/write/index.ts";
import type { RoutePolicy } from "../../policy/admission/index.ts";
import type { Repositories } from "../../repository/index.ts";
import type { WebRequest, WebResponse } from "../site/index.ts";

export interface ApiDeps {
  readonly repositories: () => Repositories;
  readonly lfs: () => LfsWriter;
  /** The first one needs no name in URLs. */
  readonly storageNames: readonly string[];
  readonly clock: Clock;
  /** What request bodies draw on. Default: no limit. */
  readonly memory?: MemoryBudget | undefined;
}

/** The request that an operation receives. */
export interface ApiRequest<Query = unknown, Body = unknown> extends Omit<WebRequest, "query" | "body" | "repository"> {
  readonly repository: NonNullable<WebRequest["repository"]>;
  /** What follows the operation's name in the URL path, not decoded. */
  readonly rest: string;
  readonly query: Query;
  readonly body: Body;
  /** Holds the body until the request ends. */
  readonly memory: MemoryReservation;
}

/** An API endpoint. The OpenAPI document is generated from these. */
export interface Operation<Query extends z.ZodType = z.ZodType, Body extends z.ZodType = z.ZodType> {
  /** The OpenAPI `operationId`. */
  readonly id: string;
  readonly method: "GET" | "POST" | "PATCH" | "DELETE";
  readonly policy: RoutePolicy;
  /** For example `/tree/{revision}/{path}`. */
  readonly pathTemplate: string;
  /** Whether the URL may end before `/{path}`. Default false. */
  readonly pathIsOptional?: boolean;
  /** One sentence, without a final period. */
  readonly summary: string;
  readonly description?: string;
  /** Default: there are no parameters. */
  readonly query?: Query;
  /** Default: the request has no body. */
  readonly body?: Body;
  /** The success responses, by status. One without a schema is not JSON. */
  readonly responses: Readonly<
    Record<number, { readonly meaning: string; readonly schema?: z.ZodType; readonly headers?: readonly string[] }>
  >;
  readonly serve: (request: ApiRequest<z.output<Query>, z.output<Body>>, deps: ApiDeps) => Promise<WebResponse>;
}

/** Type-checks an operation against its own schemas, then erases their types so that it fits in a list. */
export function operation<Query extends z.ZodType, Body extends z.ZodType>(definition: Operation<Query, Body>): Operation {
  return definition as unknown as Operation;
}
