import type { MethodDefinition } from "@grpc/grpc-js";
import { type MethodRoute, methodRoute, serviceDefinitions, valueAt } from "../proto/index.ts";

/** A service's method, as the client calls it. */
export interface ClientMethod {
  /** Full name, for example `gitaly.RefService/ListRefs`. */
  readonly name: string;
  readonly definition: MethodDefinition<object, object>;
  readonly route: MethodRoute;
}

/** The methods of a service by their camelCase names, for example `listRefs`. */
export function methodsOf(service: string): [string, ClientMethod][] {
  const definition = serviceDefinitions[service];
  if (!definition) throw new TypeError(`no service ${service}`);
  return Object.entries(definition).map(([shortName, method]) => {
    const name = `${service}/${shortName}`;
    const camelCaseName = shortName.replace(/^(?:SSH|[A-Z])/, (start) => start.toLowerCase());
    return [camelCaseName, { name, definition: method, route: methodRoute(name) }];
  });
}

/** The key under which the client caches the repository's owners; undefined if the request names no repository. */
export function repositoryIn(method: ClientMethod, request: object): string | undefined {
  if (!method.route.target) return undefined;
  const { storageName, relativePath } = (valueAt(request, method.route.target) ?? {}) as { storageName?: string; relativePath?: string };
  return relativePath ? `${storageName}\0${relativePath}` : undefined;
}
