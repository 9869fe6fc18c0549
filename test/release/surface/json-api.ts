import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { absent, type SurfaceBuilder, type Value } from "./graph.ts";

interface Schema {
  readonly $ref?: string;
  readonly type?: string | string[];
  readonly const?: unknown;
  readonly enum?: unknown[];
  readonly anyOf?: Schema[];
  readonly oneOf?: Schema[];
  readonly items?: Schema;
  readonly properties?: Record<string, Schema>;
  readonly required?: string[];
}

interface Body {
  readonly content?: Record<string, { readonly schema?: Schema }>;
}

interface Operation {
  readonly parameters?: { readonly name: string; readonly required?: boolean; readonly schema: Schema }[];
  readonly requestBody?: Body;
  readonly responses: Record<string, Body>;
}

/** Records the routes of the JSON API with their parameters, request bodies and responses, from its OpenAPI document. */
export function addJsonApi(surface: SurfaceBuilder, root: string): void {
  const file = join(root, "docs", "reference", "openapi.json");
  if (!existsSync(file)) return;
  const { paths, components } = JSON.parse(readFileSync(file, "utf8")) as {
    paths: Record<string, Record<string, Operation>>;
    components: { schemas: Record<string, Schema> };
  };
  const named = new Map<string, Value>();

  const read = (schema: Schema, place: string): Value => {
    const reference = schema.$ref?.split("/").at(-1);
    if (reference !== undefined) {
      if (!named.has(reference)) named.set(reference, read(components.schemas[reference] ?? {}, `API ${reference}`));
      return named.get(reference) ?? [];
    }
    const alternatives = schema.anyOf ?? schema.oneOf;
    if (alternatives) return alternatives.flatMap((one) => read(one, place));
    if (schema.enum || "const" in schema) return (schema.enum ?? [schema.const]).map((one) => JSON.stringify(one));
    if (schema.items) return surface.node(place, { "[]": read(schema.items, `${place}[]`) });
    if (!schema.properties) return [schema.type ?? "any"].flat();
    const members = Object.entries(schema.properties).map(([name, inner]) => [
      name,
      [...read(inner, `${place}.${name}`), ...(schema.required?.includes(name) ? [] : [absent])],
    ]);
    return surface.node(place, Object.fromEntries(members));
  };
  const bodies = ({ content = {} }: Body, place: string) =>
    Object.fromEntries(Object.entries(content).map(([type, { schema = {} }]) => [type, read(schema, place)]));

  for (const [path, operations] of Object.entries(paths)) {
    for (const [method, { parameters = [], requestBody = {}, responses }] of Object.entries(operations)) {
      const route = `${method.toUpperCase()} /-/api${path}`;
      const given = parameters.map(({ name, required, schema }) => [name, [...read(schema, route), ...(required ? [] : [absent])]]);
      surface.root("in", route, surface.node(route, { ...Object.fromEntries(given), ...bodies(requestBody, `${route} body`) }));
      for (const [status, body] of Object.entries(responses)) {
        const place = `${route} ${status}`;
        surface.root("out", place, surface.node(place, bodies(body, place)));
      }
    }
  }
}
