import { basename } from "node:path";
import { CodedError, type QuarantineName, quarantinePath, type RepositoryName } from "../base/index.ts";
import type { VersionView } from "../git/index.ts";
import type { ExposedObjects } from "../hooks/index.ts";

/** The objects of a push that a request may read. */
export interface PushObjects {
  readonly objectDir: string;
  /** Whether the request wants them without those of the repository. */
  readonly isAlone: boolean;
}

/** The quarantines of pushes whose hooks are running. Hooks can read their objects, which are not in the repository yet. */
export class QuarantineRegistry {
  /** The directory of each push, by its repository and by the name that requests have for it. */
  readonly #directories = new Map<string, string>();

  /** Exposes the objects in `objectDir`, whose base name is unguessable, until the result is disposed. `node` is this member's name. */
  register(repository: RepositoryName, objectDir: string, node = ""): ExposedObjects {
    const path = quarantinePath(basename(objectDir), node);
    const key = keyOf(repository, path);
    this.#directories.set(key, objectDir);
    return { path, [Symbol.dispose]: () => void this.#directories.delete(key) };
  }

  /** Finds the quarantine that a request names. Only names from `register` resolve. Errors: `failed_precondition`. */
  find(repository: RepositoryName, { path, isQuarantineOnly }: QuarantineName): PushObjects {
    const objectDir = this.#directories.get(keyOf(repository, path));
    if (objectDir !== undefined) return { objectDir, isAlone: isQuarantineOnly };
    throw new CodedError("failed_precondition", "no push is checked here whose objects have this git_object_directory");
  }
}

/** The view of a repository with the objects of a push to it. */
export function withPush(view: VersionView, { objectDir, isAlone }: PushObjects): VersionView {
  const { objectFormat, head, refs, symbolicRefs } = view;
  return {
    objectFormat,
    head,
    refs,
    symbolicRefs,
    snapshot: async (signal, options) => {
      const snapshot = await view.snapshot(signal, options);
      return { ...snapshot, objectDir, ...(isAlone ? {} : { alternates: [snapshot.objectDir] }) };
    },
  };
}

function keyOf({ storageName, relativePath }: RepositoryName, path: string): string {
  return [storageName, relativePath, path].join("\0");
}
