import type { ByteString } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { type AttributeFile, type AttributeState, parseAttributeFile } from "./attribute-file.ts";

const binary: readonly AttributeState[] = ["diff", "merge", "text"].map((name) => ({ name, state: "unset" }));

/** Reads the `.gitattributes` file at a path. Undefined if there is none. */
type ReadAttributeFile = (path: ByteString, signal: AbortSignal) => Promise<Uint8Array | undefined>;

/** The attributes that a hierarchy of `.gitattributes` files gives to paths. Reads each of these files once. */
export class AttributeLookup {
  readonly #read: ReadAttributeFile;
  readonly #files = new Map<ByteString, Promise<AttributeFile>>();

  constructor(read: ReadAttributeFile) {
    this.#read = read;
  }

  /** The state of each attribute that is specified for `path`, by its name. Errors: those of reading the files. */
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
    const reading = this.#read(path, signal).then((content) =>
      parseAttributeFile(content ? Buffer.from(content).toString("latin1") : "", directory === ""),
    );
    this.#files.set(directory, reading);
    return await reading;
  }
}

/** The attributes of the files in a stored tree. */
export class Attributes extends AttributeLookup {
  /** `existing` has the paths of all `.gitattributes` files, if the caller knows them. That saves a lookup in each directory. */
  constructor(version: Pick<RepositoryVersion, "readObject">, treeOid: string, existing?: ReadonlySet<ByteString>) {
    super(async (path, signal) => {
      const blob = (existing?.has(path) ?? true) ? await version.readObject(treeOid, { as: "tree", path }, signal) : undefined;
      return blob?.type === "blob" ? blob.content : undefined;
    });
  }
}
