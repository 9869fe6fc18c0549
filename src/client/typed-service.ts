import type { MethodDefinition } from "@grpc/proto-loader";
import type { CallOptions } from "./client-options.ts";

type Known<T> = { [K in keyof T as string extends K ? never : K]: T[K] };

/**
 * Derives a method's function from the handler type of grpc-js: it takes a request or a stream, and a callback or none.
 */
type CallOf<Method, Handle> =
  Method extends MethodDefinition<infer Request, infer _Response, infer _RequestOut, infer Response>
    ? Handle extends (call: infer Call, ...rest: infer Rest) => unknown
      ? (
          request: Call extends { request: unknown } ? Request : AsyncIterable<Request> | Request,
          options?: CallOptions,
        ) => Rest extends [] ? AsyncIterable<Response> : Promise<Response>
      : never
    : never;

/**
 * The calls of a service. A single request is a message and a single response a Promise; streams are AsyncIterables.
 * `Definition` and `Handlers` are the generated types of the service.
 */
export type TypedService<Definition, Handlers> = {
  readonly [K in keyof Known<Definition> & keyof Handlers & string as CamelCaseName<K>]: CallOf<Definition[K], Handlers[K]>;
};

/** The camelCase name of a method. A leading acronym is lowercased as a whole. */
type CamelCaseName<Name extends string> = Name extends `SSH${infer Rest}` ? `ssh${Rest}` : Uncapitalize<Name>;
