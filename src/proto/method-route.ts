import protobuf from "protobufjs";
import { protoRoot, servicesIn } from "./loader.ts";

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

let routes: ReadonlyMap<string, MethodRoute> | undefined;

/** The route of a method by its full name, for example `gitaly.RefService/ListRefs`. */
export function methodRoute(method: string): MethodRoute {
  routes ??= readRoutes();
  const route = routes.get(method);
  if (!route) throw new TypeError(`no method ${method}`);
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

function readRoutes(): ReadonlyMap<string, MethodRoute> {
  return new Map(
    servicesIn(protoRoot).flatMap((service) =>
      service.methodsArray.map((method) => [`${service.fullName.slice(1)}/${method.name}`, routeOf(service, method)] as const),
    ),
  );
}

function routeOf(service: protobuf.Service, method: protobuf.Method): MethodRoute {
  const request = method.resolvedRequestType;
  const declared = request ? pathToTarget(request, []) : undefined;
  const override = targetOverrides[`${service.fullName.slice(1)}/${method.name}`];
  const target = override ?? declared;
  const operation = optionOf(method, "op_type.op");
  const reads = operation === "ACCESSOR" || (operation === undefined && target === undefined);
  const kind = reads ? "read" : "write";
  return { kind, intercepted: optionOf(service, "intercepted") === true, target, ...(override && declared && { fallback: declared }) };
}

/** Reads an option. The .proto file may write its name with the package or, inside that package, without it. */
function optionOf(object: protobuf.ReflectionObject, name: string): unknown {
  const [extension = "", ...rest] = name.split(".");
  const tail = rest.map((part) => `.${part}`).join("");
  return object.options?.[`(${extension})${tail}`] ?? object.options?.[`(gitaly.${extension})${tail}`];
}

function pathToTarget(type: protobuf.Type, ancestors: readonly protobuf.Type[]): string[] | undefined {
  if (ancestors.includes(type)) return undefined;
  for (const field of type.fieldsArray) {
    if (optionOf(field, "target_repository") !== true) continue;
    return field.resolvedType?.name === "ObjectPool" ? [field.name, "repository"] : [field.name];
  }
  for (const field of type.fieldsArray) {
    if (field.repeated || !(field.resolvedType instanceof protobuf.Type)) continue;
    const subpath = pathToTarget(field.resolvedType, [...ancestors, type]);
    if (subpath) return [field.name, ...subpath];
  }
  return undefined;
}
