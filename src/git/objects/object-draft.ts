import { readFileSync, statSync } from "node:fs";
import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { constants, deflate, inflateSync } from "node:zlib";
import { errnoOf } from "../../base/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import type { TaskTracker } from "../../tasks/index.ts";
import { privateSubdirectory } from "../processes/private-subdirectory.ts";
import { type NewObject, objectIdOf } from "./make-pack.ts";

const compress = promisify(deflate);
/** Yields to the event loop after this many folders. */
const foldersPerBatch = 8;

/** New objects that belong to no repository yet. Commands that get `objectDir` find them beside a repository's own, and add to them. Disposing removes them. */
export class ObjectDraft implements AsyncDisposable {
  readonly objectDir: string;
  readonly #format: ObjectFormat;
  readonly #removals: TaskTracker;

  private constructor(objectDir: string, format: ObjectFormat, removals: TaskTracker) {
    this.objectDir = objectDir;
    this.#format = format;
    this.#removals = removals;
  }

  /** Makes an empty directory inside `dir`. */
  static async create(dir: string, format: ObjectFormat, removals: TaskTracker): Promise<ObjectDraft> {
    return new ObjectDraft(await privateSubdirectory(dir, "draft-"), format, removals);
  }

  /** Returns the id of the object. */
  async add(object: NewObject): Promise<string> {
    const oid = objectIdOf(object, this.#format);
    const folder = join(this.objectDir, oid.slice(0, 2));
    await mkdir(folder, { recursive: true });
    const header = Buffer.from(`${object.type} ${object.content.length}\0`);
    const bytes = await compress(Buffer.concat([header, object.content]));
    // Git may have made the same object. Nobody may write to its files.
    await writeFile(join(folder, oid.slice(2)), bytes, { flag: "wx" }).catch((error: unknown) => {
      if (errnoOf(error) !== "EEXIST") throw error;
    });
    return oid;
  }

  /** Reads all loose objects, by id. Undefined if they exceed the limits. */
  async readAll(limits: { readonly maxObjects: number; readonly maxBytes: number }): Promise<Map<string, NewObject> | undefined> {
    const objects = new Map<string, NewObject>();
    let leftBytes = limits.maxBytes;
    const folders = (await readdir(this.objectDir)).filter((name) => /^[0-9a-f]{2}$/.test(name));
    const oidsIn = async (folder: string) => (await readdir(join(this.objectDir, folder))).map((name) => folder + name);
    while (folders.length > 0) {
      const oids = (await Promise.all(folders.splice(0, foldersPerBatch).map(oidsIn))).flat();
      if (objects.size + oids.length > limits.maxObjects) return undefined;
      for (const oid of oids) {
        const object = readLoose(join(this.objectDir, oid.slice(0, 2), oid.slice(2)), leftBytes);
        if (!object) return undefined;
        objects.set(oid, object);
        leftBytes -= object.content.length;
      }
    }
    return objects;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Not awaited. Leftovers are removed with the parent directory.
    this.#removals.spawn(rm(this.objectDir, { recursive: true, force: true }));
  }
}

/** Undefined if the object has more than `maxBytes`. The file is new, so the read does not wait for the disk and needs no thread. */
function readLoose(file: string, maxBytes: number): NewObject | undefined {
  const { size } = statSync(file);
  if (size > maxBytes) return undefined;
  try {
    const bytes = inflateSync(readFileSync(file), { maxOutputLength: maxBytes, chunkSize: size + constants.Z_MIN_CHUNK });
    return { type: bytes.toString("latin1", 0, bytes.indexOf(" ")) as NewObject["type"], content: bytes.subarray(bytes.indexOf(0) + 1) };
  } catch (error) {
    if (errnoOf(error) === "ERR_BUFFER_TOO_LARGE") return undefined;
    throw error;
  }
}
