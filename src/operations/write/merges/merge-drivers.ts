import { type ByteString, CodedError, nextSlice, Slices } from "../../../base/index.ts";
import type { AttributeLookup } from "../../read/index.ts";
import { treeAttributes } from "../attributes/tree-attributes.ts";
import type { Draft } from "../draft.ts";
import { TreeDraft } from "../files/tree-draft.ts";

/** Whose `.gitattributes` select the merge drivers: the default branch's as in Gitaly, or our side's as in `git merge`. */
export type AttributeSource = "default branch" | "ours";

/** Git's built-in merge drivers. `binary` keeps our side and reports a conflict. */
type Driver = "text" | "union" | "binary";

/** Git skips lines of 2,048 bytes or more. */
const maxPatternBytes = 2000;

/**
 * An attributes file with the merge driver of each of `paths`. Undefined if all of them are merged as text, whichever attributes git has
 * read.
 */
export async function mergeDriverRules(
  draft: Draft,
  { ours, attributeSource }: { readonly ours: string; readonly attributeSource: AttributeSource },
  paths: Iterable<ByteString>,
  signal: AbortSignal,
): Promise<ByteString | undefined> {
  const ourAttributes = attributeSource === "ours" ? attributesAt(draft, ours) : undefined;
  const defaultAttributes = attributesAt(draft, draft.base.refs.get(draft.base.head)?.oid);
  const rules: ByteString[] = [];
  let isAllText = true;
  const slices = new Slices();
  for (const path of paths) {
    if (slices.isOver(16)) await nextSlice();
    const byDefault = driverOf(await defaultAttributes.of(path, signal));
    const driver = ourAttributes ? driverOf(await ourAttributes.of(path, signal)) : byDefault;
    if (driver !== "text") rules.push(`${literalPattern(path)} merge=${driver}\n`);
    isAllText &&= driver === "text" && byDefault === "text";
  }
  return isAllText ? undefined : rules.join("");
}

function attributesAt(draft: Draft, commit: string | undefined): AttributeLookup {
  const readObject = draft.readExisting.bind(draft);
  const tree = new TreeDraft({ objectFormat: draft.objectFormat, readObject }, commit);
  return treeAttributes(tree, async (oid, signal) => (await readObject(oid, {}, signal))?.content);
}

/** Git merges as text if the named driver is not configured, and a node runs no external drivers. */
function driverOf(attributes: ReadonlyMap<ByteString, ByteString>): Driver {
  const state = attributes.get("merge");
  if (state === "unset" || state === "binary") return "binary";
  return state === "union" ? "union" : "text";
}

/** A quoted pattern that matches only this path. Errors: `limit_exceeded` if git would skip its line. */
function literalPattern(path: ByteString): ByteString {
  const glob = path.replace(/[\\*?[]/g, "\\$&");
  const pattern = `"/${glob.replace(/[\\"]/g, "\\$&").replaceAll("\n", "\\n")}"`;
  if (pattern.length <= maxPatternBytes) return pattern;
  throw new CodedError("limit_exceeded", "the path of a file with a merge attribute is too long; merge in a clone", { maxPatternBytes });
}
