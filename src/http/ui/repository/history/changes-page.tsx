import type { Child } from "hono/jsx";
import { startDeadline, undoCommand } from "../../../../base/index.ts";
import { decodeText, moveOf } from "../../../../operations/read/index.ts";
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
/** For finding the force-pushes of one page. */
const moveChecksTimeoutMs = 5000;

type MovedRef = NonNullable<RepositoryChange["refs"]>[number];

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
  const isLinked = (ref: MovedRef) => hasPages(version, ref, request.signal);
  using deadline = startDeadline(clock, moveChecksTimeoutMs, request.signal);
  const { forced, isComplete } = await forcedRefs(version, changes.slice(0, pageSize), deadline.signal);
  return await documentResponse(
    { title, repository },
    <RepositoryFrame repository={repository} tab="Changes">
      <Title />
      {!isComplete && <p class="quiet">Some commits could not be compared, so not every force-push may be marked.</p>}
      <table class="list">
        <TableHead columns={["Generation", "What", "Who", "When", "Branches and tags"]} />
        <tbody>
          {changes.slice(0, pageSize).map((change) => (
            <ChangeRow repository={repository} isLinked={isLinked} forced={forced} change={change} nowMs={clock.now()} />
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

/** A timeout, a pruned commit or a history that git cannot walk leaves the result incomplete. */
async function forcedRefs(
  version: RepositoryVersion,
  changes: readonly RepositoryChange[],
  signal: AbortSignal,
): Promise<{ readonly forced: ReadonlySet<MovedRef>; readonly isComplete: boolean }> {
  const forced = new Set<MovedRef>();
  let isComplete = true;
  for (const ref of changes.flatMap(({ refs }) => refs ?? [])) {
    const { name, oldOid, newOid } = ref;
    if (!oldOid || !newOid) continue;
    const move = signal.aborted ? undefined : await moveOf(version, { name, oldOid, newOid }, signal).catch(() => undefined);
    if (move === "forced") forced.add(ref);
    isComplete &&= move !== undefined;
  }
  return { forced, isComplete };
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
  readonly isLinked: (ref: MovedRef) => Promise<boolean>;
  readonly forced: ReadonlySet<MovedRef>;
  readonly change: RepositoryChange;
  readonly nowMs: number;
}

async function ChangeRow({ repository, isLinked, forced, change, nowMs }: ChangeRowProps): Promise<Child> {
  const { generation, kind, actor, node, writtenAtMs, refs, previous = 0, omitsLosses = false } = change;
  const lost = (refs ?? []).filter((ref) => ref.newOid === undefined || forced.has(ref));
  const shown = [...new Set([...lost, ...(refs ?? [])])].slice(0, maxRefs);
  const linked = await Promise.all(shown.map(isLinked));
  const undo = undoCommand(repository.relativePath, { kind, previous, lost: lost.map(({ name }) => name), omitsLosses });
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
                {forced.has(ref) && <strong> force-pushed</strong>}
              </li>
            ))}
            {refs.length > maxRefs && <li class="quiet">and more</li>}
          </ul>
        ) : (
          <span class="quiet">no longer retained</span>
        )}
        {undo && <Command label={omitsLosses ? "Preview an undo" : "Undo"} text={undo} />}
      </td>
    </tr>
  );
}

/** Whether both ids of a ref update lead to commits. They may name other objects, or have been pruned since. */
async function hasPages(version: RepositoryVersion, { oldOid, newOid }: MovedRef, signal: AbortSignal): Promise<boolean> {
  const oids = [oldOid, newOid].filter((oid) => oid !== undefined);
  return (await Promise.all(oids.map((oid) => version.describeObject(oid, { as: "commit" }, signal)))).every(Boolean);
}

interface RefChangeProps {
  readonly repository: LinkedRepository;
  readonly moved: MovedRef;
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
