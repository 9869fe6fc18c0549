import type { ByteString } from "../../../base/index.ts";

/** How `git add` converts a file, according to its attributes. */
export interface Conversion {
  /** The name of the filter driver. */
  readonly filter: ByteString | undefined;
  /** The `working-tree-encoding`, unless it is UTF-8. */
  readonly encoding: ByteString | undefined;
  /** Whether CRLF becomes LF. `auto`: only in content that looks like text. */
  readonly text: boolean | "auto";
  /** Whether `$Id: …$` becomes `$Id$`. */
  readonly ident: boolean;
}

const textStates: ReadonlyMap<ByteString | undefined, Conversion["text"]> = new Map<ByteString, Conversion["text"]>([
  ["set", true],
  ["input", true],
  ["unset", false],
  ["auto", "auto"],
]);

/** The conversion for a path with these attributes. */
export function conversionOf(attributes: ReadonlyMap<ByteString, ByteString>): Conversion {
  const value = (name: string) => {
    const state = attributes.get(name);
    return state === "set" || state === "unset" || state === "" ? undefined : state;
  };
  const encoding = value("working-tree-encoding");
  const hasEol = value("eol") === "lf" || value("eol") === "crlf";
  return {
    filter: value("filter"),
    encoding: /^utf-?8$/i.test(encoding ?? "") ? undefined : encoding,
    // `crlf` is the former name of `text`.
    text: textStates.get(attributes.get("text")) ?? textStates.get(attributes.get("crlf")) ?? hasEol,
    ident: attributes.get("ident") === "set",
  };
}

/** Whether `git add` stores any content as it is. */
export function isVerbatim({ filter, encoding, text, ident }: Conversion): boolean {
  return filter === undefined && encoding === undefined && text === false && !ident;
}
