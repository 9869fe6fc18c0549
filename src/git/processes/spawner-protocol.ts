import type { ChildExit, EndStage, SpawnRequest } from "./spawner.ts";

/** A message from the node to its spawn helper. The two connections before a `spawn` or `prepare` are the child's stdin and stdout. */
export type HelperRequest =
  | { readonly type: "spawn"; readonly id: number; readonly request: SpawnRequest; readonly wantsStderr: boolean }
  /** Starts a spare shell, which waits for the `run` with its id. */
  | { readonly type: "prepare"; readonly id: number }
  | { readonly type: "run"; readonly id: number; readonly script: string; readonly wantsStderr: boolean }
  | { readonly type: "end"; readonly id: number; readonly stage: EndStage };

/** A message from the helper to the node. */
export type HelperReport =
  | { readonly type: "ready" }
  | { readonly type: "started"; readonly id: number; readonly pid: number }
  | { readonly type: "stderr"; readonly id: number; readonly chunk: string }
  | { readonly type: "exited"; readonly id: number; readonly exit: Partial<ChildExit> };
