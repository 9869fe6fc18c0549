import type { z } from "zod";
import type { MemoryReservation } from "../base/index.ts";
import type { RoutePolicy } from "../policy/index.ts";
import type { WebAnswer, WebRequest } from "../web/index.ts";
import type { ApiDeps } from "./api-deps.ts";

/** What an operation gets. */
export interface ApiRequest<Query = unknown, Body = unknown> extends Omit<WebRequest, "query" | "body" | "repository"> {
  readonly repository: NonNullable<WebRequest["repository"]>;
  /** What follows the operation's name in the address, not decoded. */
  readonly rest: string;
  readonly query: Query;
  readonly body: Body;
  /** Holds the body until the request ends. */
  readonly memory: MemoryReservation;
}

/** Something that clients can do. The description of the API is made from these. */
export interface Operation<Query extends z.ZodType = z.ZodType, Body extends z.ZodType = z.ZodType> {
  /** How programs that are made from the description call it. */
  readonly id: string;
  readonly method: "GET" | "POST" | "PATCH" | "DELETE";
  readonly policy: RoutePolicy;
  /** For example `/tree/{revision}/{path}`. */
  readonly address: string;
  /** Whether the address may end before `/{path}`. Default false. */
  readonly pathIsOptional?: boolean;
  /** One sentence without its dot. */
  readonly summary: string;
  /** More about it. */
  readonly description?: string;
  /** Default: there are no parameters. */
  readonly query?: Query;
  /** Default: the request has no body. */
  readonly body?: Body;
  /** By status: what a success answers, and in which form. Without a schema, that is no JSON. */
  readonly answers: Readonly<
    Record<number, { readonly meaning: string; readonly schema?: z.ZodType; readonly headers?: readonly string[] }>
  >;
  readonly serve: (request: ApiRequest<z.output<Query>, z.output<Body>>, deps: ApiDeps) => Promise<WebAnswer>;
}

/** Gives an operation the types of its own schemas, and lets it stand among others. */
export function operation<Query extends z.ZodType, Body extends z.ZodType>(own: Operation<Query, Body>): Operation {
  return own as unknown as Operation;
}
