import { type ByteString, displayText } from "../../../base/index.ts";
import { type GitObject, parseTree, typeOfMode } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { License, LicenseTexts } from "./license-texts.ts";

export interface FoundLicense {
  readonly path: ByteString;
  /** Undefined if the file has the text of no known license. */
  readonly license: License | undefined;
}

/** Patterns of license file names, the likeliest first. */
const likelyNames = [/^(?:un)?licen[cs]e(?:\.[a-z]+)?$/i, /^copying(?:\.[a-z]+)?$/i, /licen[cs]e|^copy(?:ing|right|left)/i];
/** Longer files are not licenses. */
const maxTextBytes = 256 * 1024;
const maxFiles = 10;

/** Looks for a license among the files at the root of HEAD. Undefined if no file is named like one. */
export async function findLicense(
  version: Pick<RepositoryVersion, "readObject" | "describeObject">,
  texts: LicenseTexts,
  signal: AbortSignal,
): Promise<FoundLicense | undefined> {
  const root = await version.readObject("HEAD", { as: "tree" }, signal);
  if (!root) return undefined;
  const files = new Map<ByteString, string>();
  for (const { name, oid, mode } of parseTree(root.content, root.oid.length)) if (typeOfMode(mode) === "blob") files.set(name, oid);
  const candidates = likelyNames.flatMap((pattern) => [...files.keys()].filter((name) => pattern.test(name)));
  let unknown: FoundLicense | undefined;
  for (const name of [...new Set(candidates)].slice(0, maxFiles)) {
    const read = async (path: ByteString): Promise<GitObject | undefined> => {
      const blob = await version.describeObject(files.get(path) as string, {}, signal);
      return blob && blob.sizeBytes <= maxTextBytes ? await version.readObject(blob.oid, {}, signal) : undefined;
    };
    let path = name;
    let blob = await read(name);
    // A symlink, or a file that contains only another file's name.
    const target = blob && Buffer.from(blob.content).toString("latin1").trim();
    if (target !== undefined && target !== name && files.has(target)) {
      path = target;
      blob = await read(target);
    }
    if (!blob) continue;
    const license = await texts.recognise(blob.oid, displayText(Buffer.from(blob.content).toString("latin1")));
    if (license) return { path, license };
    unknown ??= { path, license: undefined };
  }
  return unknown;
}
