import { type Declaration, declarationOf } from "./schema.ts";

/** Describes which node serves a method's calls, from the options in the .proto files. */
export interface MethodRoute {
  /** "read" for accessors and for queries about the node; "write" for everything else. */
  readonly kind: "read" | "write";
  /** True if the node that receives the call serves it, regardless of who owns the repository. */
  readonly intercepted: boolean;
  /** The field names that lead from the request message to the target repository; undefined if the method has none. */
  readonly target: readonly string[] | undefined;
  /** The repository to route by if the target is in another server's storage. Default: such a target is invalid. */
  readonly fallback?: readonly string[];
}

/** Target repositories that the .proto files do not declare, or that override theirs. */
const targetOverrides: Readonly<Record<string, readonly string[]>> = {
  // A fork runs on a node that has the source, since it reads much and writes little.
  "gitaly.RepositoryService/CreateFork": ["sourceRepository"],
  "gitaly.ConflictsService/ResolveConflicts": ["header", "repository"],
};

const routes = new Map<string, MethodRoute>();

/** The route of a method by its full name, for example `gitaly.RefService/ListRefs`. */
export function methodRoute(method: string): MethodRoute {
  const route = routes.get(method) ?? routeOf(method);
  routes.set(method, route);
  return route;
}

/** The value at `path` in a decoded message; undefined if a message on the way is not set. */
export function valueAt(message: object, path: readonly string[]): unknown {
  let value: unknown = message;
  for (const name of path) {
    if (typeof value !== "object" || value === null) return undefined;
    value = (value as Record<string, unknown>)[name];
  }
  return value;
}

function routeOf(fullName: string): MethodRoute {
  const [serviceName = "", name = ""] = fullName.split("/");
  const service = declarationOf(serviceName);
  const method = service?.methods?.[name];
  if (!method) throw new TypeError(`no method ${fullName}`);
  const declared = pathToTarget(method.requestType, []);
  const override = targetOverrides[fullName];
  const target = override ?? declared;
  const operation = optionOf(method, "op_type.op");
  const reads = operation === "ACCESSOR" || (operation === undefined && target === undefined);
  const kind = reads ? "read" : "write";
  return { kind, intercepted: optionOf(service, "intercepted") === true, target, ...(override && declared && { fallback: declared }) };
}

/** Reads an option. The .proto file may write its name with the package or, inside that package, without it. */
function optionOf(object: Pick<Declaration, "options">, name: string): unknown {
  const [extension = "", ...rest] = name.split(".");
  const tail = rest.map((part) => `.${part}`).join("");
  return object.options?.[`(${extension})${tail}`] ?? object.options?.[`(gitaly.${extension})${tail}`];
}

function pathToTarget(type: string, ancestors: readonly string[]): string[] | undefined {
  if (ancestors.includes(type)) return undefined;
  const fields = Object.entries(declarationOf(type)?.fields ?? {});
  for (const [name, field] of fields) {
    if (optionOf(field, "target_repository") !== true) continue;
    return field.type === ".gitaly.ObjectPool" ? [name, "repository"] : [name];
  }
  for (const [name, field] of fields) {
    if (field.rule === "repeated" || !field.type.startsWith(".")) continue;
    const subpath = pathToTarget(field.type, [...ancestors, type]);
    if (subpath) return [name, ...subpath];
  }
  return undefined;
}
