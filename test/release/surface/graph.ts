/**
 * Every part of the public surface is recorded in one form, so that one comparison serves them all.
 *
 * A value is a list of alternatives. An alternative is an atom, such as `string` or `"read"`, or `@ID`, which names a node. A node maps
 * member names to values. A member that may be absent has the alternative `undefined`.
 */
export type Value = readonly string[];

/**
 * Members with a special meaning: `(0)`, `(1)`, … are parameters, whose values flow the other way; `(call)` and `(new)` list overloads;
 * `(sealed)` marks a class with private members, which only the package can build.
 */
export type GraphNode = Readonly<Record<string, Value>>;

/** "in": programs give the value to the package. "out": they get it. */
export type Direction = "in" | "out";

export interface Surface {
  /** What programs can name, as `DIRECTION NAME`. */
  readonly roots: Record<string, Value>;
  readonly nodes: Record<string, GraphNode>;
}

export const absent = "undefined";

/** Collects a surface. */
export class SurfaceBuilder implements Surface {
  readonly roots: Record<string, Value> = {};
  readonly nodes: Record<string, GraphNode> = {};

  root(direction: Direction, name: string, value: Value): void {
    this.roots[`${direction} ${name}`] = value;
  }

  /** Reserves an id that begins with `name`, for a node whose members may refer to it. */
  reserve(name: string): string {
    let id = name;
    for (let count = 2; id in this.nodes; count++) id = `${name}#${count}`;
    this.nodes[id] = {};
    return id;
  }

  node(name: string, members: GraphNode): Value {
    const id = this.reserve(name);
    this.nodes[id] = members;
    return [`@${id}`];
  }
}

/** JSON with one line for each root and node. */
export function formatSurface({ roots, nodes }: Surface): string {
  const lines = (table: object) =>
    Object.entries(table)
      .map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`)
      .join(",\n");
  return `{"roots": {\n${lines(roots)}\n}, "nodes": {\n${lines(nodes)}\n}}\n`;
}
