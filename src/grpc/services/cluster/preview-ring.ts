import { CodedError } from "../../../base/index.ts";
import { type MemberView, maxWeight, ringWith, ringWithout } from "../../../routing/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import { chunked } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { type Move, RingMoves } from "./ring-moves.ts";

type Ring = MemberView["ring"];

const pageSize = 1000;
/** How many of the largest moves are listed, unless the caller requests all. */
const topMoves = 20;
const maxChanges = 100;
const namePattern = /^[A-Za-z0-9._:-]{1,128}$/;

/** PreviewRing: compares the current ring with a changed one, for all repositories of the catalog. */
export function previewRing(deps: Pick<ServicesDeps, "repositories" | "view" | "placementOf" | "storageNames">) {
  return async function* (request: RequestOf<"PreviewRing">, { signal }: CallContext): AsyncGenerator<ResponseOf<"PreviewRing">> {
    const [storageName = ""] = deps.storageNames;
    const { ring } = deps.view();
    const moves = new RingMoves(storageName, (path) => deps.placementOf(path), ring, changedRing(ring, request));
    let top: Move[] = [];
    for (let after: string | undefined = ""; after !== undefined; ) {
      const page = await deps.repositories().list({ storageName, prefix: "", after, limit: pageSize }, signal);
      const moved = page.map((repository) => moves.add(repository)).filter((move) => move !== undefined);
      if (request.listAll) yield* messages(moved);
      else top = [...top, ...moved].sort((a, b) => b.sizeBytes - a.sizeBytes).slice(0, topMoves);
      after = page.length < pageSize ? undefined : page.at(-1)?.path;
    }
    yield* messages(top);
    const { repositories, movedRepositories, movedBytes, nodes } = moves;
    yield { summary: { repositories, movedRepositories, movedBytes, nodes: [...nodes] } };
  };
}

function* messages(moves: readonly Move[]): Generator<ResponseOf<"PreviewRing">> {
  const sizeOf = ({ relativePath, from, to }: Move) => 3 * relativePath.length + [...from, ...to].join("  ").length + 32;
  for (const group of chunked(moves, sizeOf)) yield { moves: group.map((move) => ({ ...move, from: [...move.from], to: [...move.to] })) };
}

/** The ring after the changes. Errors: `invalid_argument`. */
function changedRing(ring: Ring, { added, removed, reweighted }: RequestOf<"PreviewRing">): Ring {
  const names = [...added.map(({ name }) => name), ...removed, ...reweighted.map(({ name }) => name)];
  if (names.length < 1 || names.length > maxChanges) {
    throw new CodedError("invalid_argument", `a preview needs 1 to ${maxChanges} changes`, { changes: names.length });
  }
  const sites = new Map(ring.sites.map((site) => [site.name, site]));
  const seen = new Set<string>();
  for (const name of names) {
    if (!namePattern.test(name)) throw new CodedError("invalid_argument", "a name of a node has 1 to 128 of A-Z a-z 0-9 . _ : -");
    if (seen.has(name)) throw new CodedError("invalid_argument", "a node is named twice", { node: name });
    seen.add(name);
  }
  for (const { name } of added)
    if (sites.has(name)) throw new CodedError("invalid_argument", "this node owns repositories already", { node: name });
  for (const name of [...removed, ...reweighted.map((site) => site.name)]) {
    if (!sites.has(name)) throw new CodedError("invalid_argument", "no node of this name owns repositories now", { node: name });
  }
  const changed = [...added, ...reweighted.map(({ name, weight }) => ({ ...sites.get(name), name, weight }))];
  for (const { name, weight } of changed) {
    if (!(weight > 0 && weight <= maxWeight))
      throw new CodedError("invalid_argument", `a weight is above 0 and at most ${maxWeight}`, { node: name });
  }
  const next = changed.reduce(ringWith, ringWithout(ring, new Set(removed)));
  if (next.sites.length === 0) throw new CodedError("invalid_argument", "no node would be left");
  return next;
}
