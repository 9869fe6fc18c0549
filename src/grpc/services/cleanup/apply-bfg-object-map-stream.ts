import { type ByteString, CodedError, forEachInSlices, mapInSlices } from "../../../base/index.ts";
import { readLines, readRequestLines } from "../../../git/index.ts";
import { objectTypes } from "../../../operations/read/index.ts";
import { listRefs, type ObjectFormat, zeroOid } from "../../../refs/index.ts";
import { type RepositoryVersion, writeRefs } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { chunkedAsync } from "../chunked.ts";
import { internalRefPrefixes } from "../hidden-refs.ts";
import { objectIdProblem } from "../object-id.ts";
import { openBody } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";

interface Rewritten {
  readonly oldOid: string;
  readonly newOid: string;
}

/** The first line of git-filter-repo's commit map. */
const header = `${"old".padEnd(41)}new`;
const typeNames = { commit: "COMMIT", tree: "TREE", blob: "BLOB", tag: "TAG" } as const;

/** ApplyBfgObjectMapStream: deletes GitLab's internal refs to commits that were rewritten, and reports each rewritten object. */
export function applyBfgObjectMapStream(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async function* (
    requests: AsyncIterable<RequestOf<"ApplyBfgObjectMapStream">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"ApplyBfgObjectMapStream">> {
    const { signal } = call;
    const { first, body } = await openBody(requests, ({ objectMap }) => objectMap);
    const name = targetRepository(first.repository, deps.storageNames);
    await using version = await deps.repositories().open(name, signal, { toWrite: true });
    const internal = await internalRefs(version, signal);
    const stale = new Set<ByteString>();
    for await (const group of chunkedAsync(readMap(body, version.objectFormat), ({ oldOid }) => 2 * oldOid.length + 16)) {
      const types = await objectTypes(
        version,
        Array.from(group, ({ newOid }) => newOid),
        signal,
      );
      for (const { oldOid } of group) for (const ref of internal.get(oldOid) ?? []) stale.add(ref);
      const entries = group.map((entry) => {
        const type = internal.has(entry.oldOid) ? "commit" : types.get(entry.newOid);
        return { ...entry, type: type ? typeNames[type] : ("UNKNOWN" as const) };
      });
      yield { entries };
    }
    const newOid = zeroOid(version.objectFormat);
    await writeRefs(deps.repositories(), name, () => Array.from(stale, (ref) => ({ ref, newOid, oldOid: undefined })), signal, call.caller);
    await new CallerConsistency(deps, call).changed(name);
  };
}

/** Parses an object map and yields the rewritten objects. Errors: `invalid_argument`. */
async function* readMap(text: AsyncIterable<Uint8Array>, format: ObjectFormat): AsyncGenerator<Rewritten> {
  let number = -1;
  for await (const lines of readRequestLines(text)) {
    for (const line of lines.map((one) => one.replace(/\r$/, ""))) {
      number++;
      if (line === header) continue;
      const at = line.indexOf(" ");
      if (at === -1) throw new CodedError("invalid_argument", `object map invalid at line ${number}`);
      const [oldOid, newOid] = [line.slice(0, at), line.slice(at + 1)];
      const wrong = objectIdProblem(oldOid, format) ? "old" : objectIdProblem(newOid, format) && "new";
      if (wrong) throw new CodedError("invalid_argument", `invalid ${wrong} object ID at line ${number}`);
      if (oldOid !== newOid) yield { oldOid, newOid };
    }
  }
}

/** The internal refs by the id of their object, and by those of its parents. */
async function internalRefs(version: RepositoryVersion, signal: AbortSignal): Promise<ReadonlyMap<string, readonly ByteString[]>> {
  const refs = await listRefs(
    version.refs,
    internalRefPrefixes.map((prefix) => `${prefix}/`),
  );
  const input = (await mapInSlices(refs, ({ oid }) => `${oid}\n`)).join("");
  const related = new Map<string, readonly string[]>();
  const flags = ["--no-walk", "--parents", "--ignore-missing", "--stdin"];
  for await (const lines of refs.length === 0 ? [] : readLines(version.output({ command: "rev-list", flags, input }, signal))) {
    for (const oids of lines.map((line) => line.split(" "))) related.set(oids[0] as string, oids);
  }
  const byOid = new Map<string, ByteString[]>();
  await forEachInSlices(refs, ({ name, oid }) => {
    // Deleting a symbolic ref would delete its target.
    for (const one of version.symbolicRefs.has(name) ? [] : (related.get(oid) ?? [oid])) {
      const names = byOid.get(one) ?? [];
      names.push(name);
      byOid.set(one, names);
    }
  });
  return byOid;
}
