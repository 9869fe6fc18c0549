import type { ByteString } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { type AttributeFile, type AttributeState, parseAttributeFile } from "./attribute-file.ts";

const binary: readonly AttributeState[] = ["diff", "merge", "text"].map((name) => ({ name, state: "unset" }));

/** The attributes that the `.gitattributes` files of a tree give its files. Reads each of these files once. */
export class Attributes {
  readonly #version: Pick<RepositoryVersion, "readObject">;
  readonly #treeOid: string;
  readonly #existing: ReadonlySet<ByteString> | undefined;
  readonly #files = new Map<ByteString, Promise<AttributeFile>>();

  /** `existing` has the paths of all `.gitattributes` files, if the caller knows them. That saves a lookup in each directory. */
  constructor(version: Pick<RepositoryVersion, "readObject">, treeOid: string, existing?: ReadonlySet<ByteString>) {
    this.#existing = existing;
    this.#version = version;
    this.#treeOid = treeOid;
  }

  /** The state of each attribute that is specified for `path`, by its name. Errors: those of `RepositoryVersion.readObject`. */
  async of(path: ByteString, signal: AbortSignal): Promise<ReadonlyMap<ByteString, ByteString>> {
    const found = new Map<ByteString, ByteString>();
    const root = await this.#file("", signal);
    const apply = (states: readonly AttributeState[]) => {
      for (const { name, state } of states.toReversed()) {
        if (found.has(name)) continue;
        found.set(name, state);
        if (state === "set") apply(root.macros.get(name) ?? (name === "binary" ? binary : []));
      }
    };
    // The last line of the closest file takes precedence.
    for (let end = path.lastIndexOf("/"); ; end = path.lastIndexOf("/", end - 1)) {
      const directory = path.slice(0, Math.max(0, end));
      const { rules } = directory === "" ? root : await this.#file(directory, signal);
      const below = directory === "" ? path : path.slice(directory.length + 1);
      for (const rule of rules.toReversed()) if (rule.matches(below)) apply(rule.states);
      if (end <= 0) break;
    }
    for (const [name, state] of found) if (state === "unspecified") found.delete(name);
    return found;
  }

  async #file(directory: ByteString, signal: AbortSignal): Promise<AttributeFile> {
    const cached = this.#files.get(directory);
    if (cached) return await cached;
    const path = directory === "" ? ".gitattributes" : `${directory}/.gitattributes`;
    const mayExist = this.#existing?.has(path) ?? true;
    const lookup = mayExist ? this.#version.readObject(this.#treeOid, { as: "tree", path }, signal) : Promise.resolve(undefined);
    const reading = lookup.then((blob) => {
      const text = blob?.type === "blob" ? Buffer.from(blob.content).toString("latin1") : "";
      return parseAttributeFile(text, directory === "");
    });
    this.#files.set(directory, reading);
    return await reading;
  }
}
