import type { PinnedDir } from "./pinned-dirs.ts";

/** Tracks which directories link to an artifact or will. An artifact must not be evicted while one of them is pinned. */
export class ArtifactUsers {
  readonly #users = new Map<string, Set<PinnedDir>>();
  readonly #used = new Map<PinnedDir, Set<string>>();
  readonly #touched = new Set<PinnedDir>();
  /** Artifacts to evict when their last directory is gone. */
  readonly #pendingEviction = new Set<string>();

  add(artifactName: string, user: PinnedDir): void {
    this.#pendingEviction.delete(artifactName);
    getOrCreateSet(this.#users, artifactName).add(user);
    getOrCreateSet(this.#used, user).add(artifactName);
  }

  /** Forgets a directory that no longer exists. Returns the artifacts that are marked for eviction and now unused. */
  remove(user: PinnedDir): readonly string[] {
    const free: string[] = [];
    for (const name of this.#used.get(user) ?? []) {
      const users = this.#users.get(name);
      users?.delete(user);
      if (users && users.size > 0) continue;
      this.#users.delete(name);
      if (this.#pendingEviction.delete(name)) free.push(name);
    }
    this.#used.delete(user);
    return free;
  }

  /** Returns whether no directory uses the artifact. Otherwise `remove` returns it later, unless it is used again first. */
  markForEviction(artifactName: string): boolean {
    if (!this.#users.has(artifactName)) return true;
    this.#pendingEviction.add(artifactName);
    return false;
  }

  /** Notes that a call reads the directory. */
  touch(user: PinnedDir): void {
    this.#touched.delete(user);
    this.#touched.add(user);
  }

  /** The artifacts of the directories that were read since the last call of this method, the latest at the end. */
  takeTouched(): readonly string[] {
    const names = [...this.#touched].flatMap((user) => [...(this.#used.get(user) ?? [])]);
    this.#touched.clear();
    return names;
  }

  of(artifactName: string): readonly PinnedDir[] {
    return [...(this.#users.get(artifactName) ?? [])];
  }

  /** Whether no call waits for a directory that needs the artifact. */
  isAbandoned(artifactName: string): boolean {
    return this.of(artifactName).every(({ waiters }) => waiters === 0);
  }

  isPinned(artifactName: string): boolean {
    for (const user of this.#users.get(artifactName) ?? []) if (user.pins > 0) return true;
    return false;
  }
}

function getOrCreateSet<K, V>(map: Map<K, Set<V>>, key: K): Set<V> {
  let set = map.get(key);
  if (!set) {
    set = new Set();
    map.set(key, set);
  }
  return set;
}
