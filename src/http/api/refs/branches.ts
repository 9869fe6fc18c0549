import * as z from "zod";
import { readPolicy, writePolicy } from "../../../policy/admission/index.ts";
import { zeroOid } from "../../../refs/index.ts";
import { openForRead, openForWrite } from "../../../repository/index.ts";
import { jsonResponse } from "../json-response.ts";
import { type Operation, operation } from "../operation.ts";
import { resourceUrl } from "../page.ts";
import { oidSchema } from "../schemas/commit.ts";
import { formatText, textInputBytes, textInputSchema, textOrBase64, textSchema } from "../schemas/text.ts";
import { changeRef } from "./change-ref.ts";
import { checkNewName, refAt, targetOf } from "./ref-kind.ts";
import { type DescribedKind, deleteRef, listRefs, moveRef } from "./ref-operations.ts";

const branchSchema = z
  .object({
    ...textSchema("name", "The name, without `refs/heads/`."),
    target: oidSchema("The id of its head commit."),
    is_default: z.boolean().describe("Whether it is the default branch."),
  })
  .meta({ id: "Branch", description: "A branch." });

const branches: DescribedKind = {
  ...({ address: "branches", prefix: "refs/heads/", title: "Branch", schema: branchSchema } as const),
  format: ({ head }, { name, oid }) => ({
    ...formatText("name", name.slice("refs/heads/".length)),
    target: oid,
    is_default: name === head,
  }),
};

const readBranch = operation({
  id: "readBranch",
  policy: readPolicy("RefService/FindBranch"),
  method: "GET",
  pathTemplate: "/branches/{name}",
  summary: "Show a branch",
  responses: { 200: { meaning: "The branch.", schema: branchSchema } },
  serve: async (request, deps) => {
    await using version = await openForRead(deps, request.repository, request);
    return jsonResponse(branches.format(version, refAt(version, branches, request.rest)));
  },
});

const newBranch = z.strictObject({
  ...textInputSchema("name", "The name, without `refs/heads/`.", 4096),
  target: z.string().max(4096).describe("The start point: any revision."),
});

const createBranch = operation({
  id: "createBranch",
  policy: writePolicy("OperationService/UserCreateBranch"),
  method: "POST",
  pathTemplate: "/branches",
  summary: "Create a branch",
  body: textOrBase64(newBranch, ["name"]),
  responses: { 201: { meaning: "The branch.", schema: branchSchema, headers: ["Location"] } },
  serve: async (request, deps) => {
    const { body, signal } = request;
    await using write = await openForWrite(deps, request.repository, request);
    const { base } = write;
    const name = textInputBytes(body, "name") ?? "";
    checkNewName(base, name);
    const { oid } = await targetOf(base, branches, body.target, signal);
    const ref = { name: branches.prefix + name, oid };
    await changeRef(write, { ref: ref.name, oldOid: zeroOid(base.objectFormat), newOid: oid }, [], signal);
    return jsonResponse(branches.format(base, ref), { status: 201, headers: { Location: resourceUrl(request, deps, "branches", name) } });
  },
});

export const branchOperations: readonly Operation[] = [
  ...[listRefs(branches), readBranch, createBranch],
  ...[moveRef(branches), deleteRef(branches)],
];
