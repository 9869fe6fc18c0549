import * as z from "zod";
import { afterPollPhase, type ByteString } from "../../../base/index.ts";
import { readPolicy, writePolicy } from "../../../policy/admission/index.ts";
import { type RefEntry, zeroOid } from "../../../refs/index.ts";
import { openForRead, openForWrite, type RepositoryVersion } from "../../../repository/index.ts";
import { ApiError } from "../api-error.ts";
import { jsonResponse } from "../json-response.ts";
import { nameDoc, nameFilter } from "../name-filter.ts";
import { type Operation, operation } from "../operation.ts";
import { pageHeaders, pageQuery, pageResponse } from "../page.ts";
import { oidSchema } from "../schemas/commit.ts";
import { changeRef } from "./change-ref.ts";
import { type RefKind, refAt, targetOf } from "./ref-kind.ts";

/** Yields to the event loop after this many names. */
const namesPerYield = 4096;

interface RefQuery {
  readonly limit: number;
  readonly cursor?: string | undefined;
  readonly name?: string | undefined;
}

/** Branches or tags, with their response format. */
export interface DescribedKind extends RefKind {
  readonly title: "Branch" | "Tag";
  readonly schema: z.ZodType;
  format(version: Pick<RepositoryVersion, "head">, ref: RefEntry): object;
}

const expectedDoc = "The expected current id; on a mismatch the request fails with 409. Default: any.";

/** Lists refs of one kind. */
export function listRefs(kind: DescribedKind): Operation {
  return operation({
    id: kind.title === "Branch" ? "listBranches" : "listTags",
    policy: readPolicy(kind.title === "Branch" ? "RefService/FindLocalBranches" : "RefService/FindAllTags"),
    method: "GET",
    pathTemplate: `/${kind.address}`,
    summary: `List ${kind.address}`,
    query: z.strictObject({ ...pageQuery(/^[\w-]*$/), name: z.string().max(1000).optional().describe(nameDoc) }),
    responses: { 200: { meaning: "Sorted by name.", schema: z.array(kind.schema), headers: pageHeaders } },
    serve: async (request, deps) => {
      await using version = await openForRead(deps, request.repository, request);
      const { found, next } = await readRefs(version, kind.prefix, request.query);
      const formatted = found.map((ref) => kind.format(version, ref));
      return pageResponse(request, formatted, next, deps);
    },
  });
}

/** Updates the target of a ref of one kind. */
export function moveRef(kind: DescribedKind): Operation {
  const target = z.string().max(4096).describe("The new target: any revision.");
  return operation({
    id: `move${kind.title}`,
    policy: writePolicy(kind.title === "Branch" ? "OperationService/UserUpdateBranch" : "RefService/UpdateReferences"),
    method: "PATCH",
    pathTemplate: `/${kind.address}/{name}`,
    summary: `Move a ${kind.title.toLowerCase()}`,
    description: "Commits that become unreachable are eventually garbage-collected.",
    body: z.strictObject({ target, expected_target: oidSchema(expectedDoc).optional() }),
    responses: { 200: { meaning: "The updated ref.", schema: kind.schema } },
    serve: async (request, deps) => {
      const { body, signal } = request;
      await using write = await openForWrite(deps, request.repository, request);
      const ref = refAt(write.base, kind, request.rest);
      checkTarget(ref, body.expected_target);
      const { oid } = await targetOf(write.base, kind, body.target, signal);
      if (oid !== ref.oid) await changeRef(write, { ref: ref.name, oldOid: ref.oid, newOid: oid }, [], signal);
      return jsonResponse(kind.format(write.base, { name: ref.name, oid }));
    },
  });
}

/** Removes a ref of one kind. */
export function deleteRef(kind: DescribedKind): Operation {
  return operation({
    id: `delete${kind.title}`,
    policy: writePolicy(`OperationService/UserDelete${kind.title}`),
    method: "DELETE",
    pathTemplate: `/${kind.address}/{name}`,
    summary: `Delete a ${kind.title.toLowerCase()}`,
    query: z.strictObject({ expected_target: oidSchema(expectedDoc).optional() }),
    responses: { 200: { meaning: "The deleted ref, with the id needed to recreate it.", schema: kind.schema } },
    serve: async (request, deps) => {
      await using write = await openForWrite(deps, request.repository, request);
      const { base } = write;
      const ref = refAt(base, kind, request.rest);
      checkTarget(ref, request.query.expected_target);
      if (ref.name === base.head) throw new ApiError(409, "the default branch cannot be deleted");
      await changeRef(write, { ref: ref.name, oldOid: ref.oid, newOid: zeroOid(base.objectFormat) }, [], request.signal);
      return jsonResponse(kind.format(base, ref));
    },
  });
}

function checkTarget({ oid }: RefEntry, expected: string | undefined): void {
  if (expected === undefined || expected === oid) return;
  throw new ApiError(409, "the ref is not at the expected id; read it again before you retry", { details: { target: oid } });
}

/** One page of the refs whose names start with `prefix`, and the cursor of the next page. */
async function readRefs(
  { refs }: Pick<RepositoryVersion, "refs">,
  prefix: ByteString,
  { limit, cursor = "", name }: RefQuery,
): Promise<{ readonly found: readonly RefEntry[]; readonly next: string | undefined }> {
  const after = prefix + Buffer.from(cursor, "base64url").toString("latin1");
  const isWanted = nameFilter(name);
  const found: RefEntry[] = [];
  let seen = 0;
  for (const ref of refs.withPrefix(prefix)) {
    if (++seen % namesPerYield === 0) await afterPollPhase();
    if (ref.name <= after || !isWanted(ref.name.slice(prefix.length))) continue;
    if (found.length === limit) {
      const last = found.at(-1)?.name.slice(prefix.length) ?? "";
      return { found, next: Buffer.from(last, "latin1").toString("base64url") };
    }
    found.push(ref);
  }
  return { found, next: undefined };
}
