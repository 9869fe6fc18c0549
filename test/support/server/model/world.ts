import { join } from "node:path";
import type { ModelNode, ModelNodes } from "./nodes.ts";
import { PlainRepository, type Refs } from "./plain-repository.ts";

/** The model of a repository from its creation to its removal. */
export interface Life {
  readonly plain: PlainRepository;
  refs: Refs;
  /** The repository may serve what these reach, and nothing else. */
  permitted: Set<string>;
  /** Commits that a squash returned. No ref need reach them, but they stay until the grace period ends or somebody prunes. */
  squashed: string[];
  /** The contents of the LFS objects that it serves. */
  readonly lfs: Set<string>;
  /** Full patterns of protected branches. */
  readonly patterns: Set<string>;
  zone: string;
}

/** A generation that can be restored. */
export interface Snapshot {
  readonly generation: number;
  readonly life: Life;
  readonly refs: Refs;
  readonly permitted: ReadonlySet<string>;
  readonly lfs: ReadonlySet<string>;
  readonly patterns: ReadonlySet<string>;
  readonly zone: string;
  /** Whether retention may have ended. */
  mayBeCollected: boolean;
}

/** The nodes of one sequence, and what they should have. */
export class World {
  readonly nodes: ModelNodes;
  /** The repositories that exist, by path. */
  readonly lives = new Map<string, Life>();
  /** The newest repository of each path, even if it was removed. */
  readonly lastLives = new Map<string, Life>();
  /** By path, oldest first. */
  readonly snapshots = new Map<string, Snapshot[]>();
  /** The contents of all LFS objects that were uploaded anywhere. */
  readonly uploads = new Set<string>();
  readonly tokens: { readonly token: string; readonly path: string; readonly life: Life; isRevoked: boolean }[] = [];
  /** What the last pass has copied, by path. */
  backup: { readonly dir: string; readonly snapshots: ReadonlyMap<string, Snapshot> } | undefined;
  hasPurged = false;
  #begun = 0;

  constructor(nodes: ModelNodes) {
    this.nodes = nodes;
  }

  async begin(path: string, refs: Refs, lfs: Iterable<string>): Promise<Life> {
    const models = join(this.nodes.root, "models");
    const plain = await PlainRepository.create(join(models, String(this.#begun++)), join(models, "objects"));
    if (refs.size > 0) await plain.setRefs(refs);
    const life = { plain, refs, permitted: new Set(refs.values()), squashed: [], lfs: new Set(lfs), patterns: new Set<string>(), zone: "" };
    this.lastLives.set(path, life);
    this.lives.set(path, life);
    return life;
  }

  /** Call this after a change of the refs, in the model and on `node`. */
  async changed(path: string, life: Life, { client }: ModelNode): Promise<void> {
    life.refs = await life.plain.refs();
    for (const oid of life.refs.values()) life.permitted.add(oid);
    let generation = 0;
    for await (const { changes } of client.cluster.listGenerations({ repository: repositoryAt(path), limit: 1 })) {
      generation = Number(changes[0]?.generation);
    }
    this.snapshots.set(path, [...(this.snapshots.get(path) ?? []), { generation, life, ...stateOf(life), mayBeCollected: false }]);
  }
}

/** A copy of what a generation holds. */
export function stateOf({ refs, permitted, lfs, patterns, zone }: Life) {
  return { refs, permitted: new Set(permitted), lfs: new Set(lfs), patterns: new Set(patterns), zone };
}

export function repositoryAt(relativePath: string) {
  return { storageName: "default", relativePath };
}
