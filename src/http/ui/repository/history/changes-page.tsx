import type { Child } from "hono/jsx";
import { LRUCache } from "lru-cache";
import { type ChangedRef, entryLimit, isLost, previewNote, uncomparedNote, undoOf } from "../../../../base/index.ts";
import { decodeText, type Move, MoveComparer } from "../../../../operations/read/index.ts";
import { openForRead, type RepositoryChange, type RepositoryVersion } from "../../../../repository/index.ts";
import type { WebRequest, WebResponse } from "../../../site/index.ts";
import { Command } from "../../layout/command.tsx";
import { documentResponse } from "../../layout/document.tsx";
import { type LinkedRepository, pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { RelativeTime } from "../../layout/relative-time.tsx";
import { TableHead } from "../../layout/table-head.tsx";
import type { PagesDeps } from "../../page.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { repositoryOf } from "../repository-view.ts";

const pageSize = 50;
const maxRefs = 10;
/** For finding the force-pushes of one page. Any reader can request it, and a comparison may start git. */
const comparisonLimits = { timeoutMs: 5000, maxComparisons: 100 };
const knownMoves = new LRUCache<string, Move>(entryLimit(20_000));

const undoLabels = { complete: "Undo", partial: "Undo in part", preview: "Preview an undo" };

interface ComparedChange extends RepositoryChange {
  readonly refs: readonly ChangedRef[] | undefined;
}

/** Who changed the repository and when, the newest change first. */
export async function changesPage(request: WebRequest, _rest: string, deps: PagesDeps): Promise<WebResponse> {
  const repository = repositoryOf(request, deps);
  await using version = await openForRead(deps, repository, request);
  const { clock, repositories } = deps;
  const { generations } = repositories();
  const title = `Changes · ${repository.relativePath}`;
  if (!generations) {
    const message = "Push history is not recorded in standalone mode. It requires an object store.";
    return await documentResponse(
      { title, repository },
      <RepositoryFrame repository={repository} tab="Changes">
        <Title />
        <p>{message}</p>
      </RepositoryFrame>,
    );
  }
  const fromParam = request.query.get("from") ?? "";
  const from = /^\d{1,15}$/.test(fromParam) ? Number(fromParam) : undefined;
  const ofName = await generations.history(repository, from, pageSize + 1, request.signal);
  // The history of a name includes the repositories that had it before. A damaged record shows only its number.
  const end = ofName.findIndex(({ repoId }) => repoId !== undefined && repoId !== version.repoId);
  const changes = end < 0 ? ofName : ofName.slice(0, end);
  const next = changes[pageSize];
  const isLinked = (ref: ChangedRef) => hasPages(version, ref, request.signal);
  using comparer = new MoveComparer(
    { ...comparisonLimits, relativePath: repository.relativePath, cache: knownMoves },
    deps,
    request.signal,
  );
  const rows: ComparedChange[] = [];
  for (const change of changes.slice(0, pageSize)) rows.push(await compared(change, version, comparer));
  return await documentResponse(
    { title, repository },
    <RepositoryFrame repository={repository} tab="Changes">
      <Title />
      <table class="list">
        <TableHead columns={["Generation", "What", "Who", "When", "Branches and tags"]} />
        <tbody>
          {rows.map((change) => (
            <ChangeRow repository={repository} isLinked={isLinked} change={change} nowMs={clock.now()} />
          ))}
        </tbody>
      </table>
      {next && (
        <nav class="pages" aria-label="Pages">
          <a rel="next" href={`${pageUrl(repository, "changes")}?from=${next.generation}`}>
            Older
          </a>
        </nav>
      )}
    </RepositoryFrame>,
  );
}

async function compared(change: RepositoryChange, version: RepositoryVersion, comparer: MoveComparer): Promise<ComparedChange> {
  const refs: ChangedRef[] = [];
  for (const { name, oldOid, newOid } of change.refs ?? []) {
    const move = oldOid && newOid ? await comparer.moveIn(version, { name, oldOid, newOid }) : undefined;
    refs.push({ name, oldOid, newOid, isForced: move && move === "forced" });
  }
  return { ...change, refs: change.refs && refs };
}

function Title(): Child {
  return (
    <div class="bar">
      <h1>Changes</h1>
    </div>
  );
}

interface ChangeRowProps {
  readonly repository: LinkedRepository;
  readonly isLinked: (ref: ChangedRef) => Promise<boolean>;
  readonly change: ComparedChange;
  readonly nowMs: number;
}

async function ChangeRow({ repository, isLinked, change, nowMs }: ChangeRowProps): Promise<Child> {
  const { generation, kind, actor, node, writtenAtMs, refs, previous = 0, omitsLosses = false } = change;
  const listed = refs ?? [];
  const shown = [...new Set([...listed.filter(isLost), ...listed])].slice(0, maxRefs);
  const linked = await Promise.all(shown.map(isLinked));
  const undo = undoOf(repository.relativePath, { kind, previous, refs: listed, omitsLosses });
  const note = undo?.extent === "preview" ? previewNote : uncomparedNote(listed);
  return (
    <tr>
      <td>{generation}</td>
      <td>{kind || "change"}</td>
      <td>
        {actor === "" ? <span class="quiet">unknown</span> : <bdi>{plainText(actor)}</bdi>} <span class="quiet">on {node}</span>
      </td>
      <td>
        <RelativeTime seconds={Math.floor(writtenAtMs / 1000)} nowMs={nowMs} />
      </td>
      <td>
        {refs ? (
          <ul class="moved">
            {shown.map((ref, at) => (
              <li>
                <RefChange repository={repository} moved={ref} isLinked={linked[at] === true} />
                {ref.isForced && <strong> force-pushed</strong>}
              </li>
            ))}
            {refs.length > maxRefs && <li class="quiet">and more</li>}
          </ul>
        ) : (
          <span class="quiet">no longer retained</span>
        )}
        {note && <p class="quiet">{note}</p>}
        {undo && <Command label={undoLabels[undo.extent]} text={undo.command} />}
      </td>
    </tr>
  );
}

/** Whether both ids of a ref update lead to commits. They may name other objects, or have been pruned since. */
async function hasPages(version: RepositoryVersion, { oldOid, newOid }: ChangedRef, signal: AbortSignal): Promise<boolean> {
  const oids = [oldOid, newOid].filter((oid) => oid !== undefined);
  return (await Promise.all(oids.map((oid) => version.describeObject(oid, { as: "commit" }, signal)))).every(Boolean);
}

interface RefChangeProps {
  readonly repository: LinkedRepository;
  readonly moved: ChangedRef;
  readonly isLinked: boolean;
}

function RefChange({ repository, moved, isLinked }: RefChangeProps): Child {
  const { name, oldOid, newOid } = moved;
  const text = plainText(decodeText(name.replace(/^refs\/heads\//, "").replace(/^refs\//, "")));
  const short = (oid: string) => oid.slice(0, 10);
  if (newOid === undefined) return <>{text} deleted</>;
  const [label, url] =
    oldOid === undefined
      ? [short(newOid), pageUrl(repository, "commit", newOid)]
      : [`${short(oldOid)} → ${short(newOid)}`, pageUrl(repository, "compare", `${oldOid}..${newOid}`)];
  return (
    <>
      {text} {oldOid === undefined && "created at "}
      {isLinked ? <a href={url}>{label}</a> : label}
    </>
  );
}
