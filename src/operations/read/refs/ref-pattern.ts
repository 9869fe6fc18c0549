import { type ByteString, foldCase } from "../../../base/index.ts";
import { compileGlob, literalPrefix } from "./glob.ts";

/** One compiled pattern of a ref listing. */
export interface RefPattern {
  /** All matching refs start with this prefix. */
  readonly prefix: ByteString;
  readonly isGlob: boolean;
  matches(name: ByteString): boolean;
}

/**
 * Compiles a pattern with the rules of `git for-each-ref`. A pattern is a full ref name, the start of one up to a
 * slash, or a glob. `*`, `?` and `[]` do not match slashes; a `**` segment does.
 */
export function compileRefPattern(pattern: ByteString, ignoreCase = false): RefPattern {
  if (ignoreCase) {
    const { isGlob, matches } = compileRefPattern(foldCase(pattern));
    return { prefix: "", isGlob, matches: (name) => matches(foldCase(name)) };
  }
  const asPath = (name: ByteString) =>
    name.startsWith(pattern) && (name.length === pattern.length || name[pattern.length] === "/" || pattern.endsWith("/"));
  const prefix = literalPrefix(pattern);
  if (prefix.length === pattern.length) return { prefix, isGlob: false, matches: asPath };
  const glob = compileGlob(pattern);
  return { prefix, isGlob: true, matches: (name) => asPath(name) || glob(name) };
}
