import { z } from "zod";
import { readPolicy, writePolicy } from "../../policy/index.ts";
import { zeroOid } from "../../refs/index.ts";
import { openForRead, openForWrite } from "../../repository/index.ts";
import { jsonAnswer } from "../json-answer.ts";
import { type Operation, operation } from "../operation.ts";
import { addressOf } from "../page.ts";
import { oidShape } from "../shapes/commit.ts";
import { givenBytes, givenText, oneForm, shownText, textShape } from "../shapes/text.ts";
import { changeRef } from "./change-ref.ts";
import { refAt, targetOf } from "./ref-kind.ts";
import { type DescribedKind, deleteRef, listRefs, moveRef } from "./ref-operations.ts";

const branchShape = z
  .object({
    ...textShape("name", "The name, without `refs/heads/`."),
    target: oidShape("The id of its head commit."),
    is_default: z.boolean().describe("Whether it is the default branch."),
  })
  .meta({ id: "Branch", description: "A branch." });

const branches: DescribedKind = {
  ...({ address: "branches", prefix: "refs/heads/", title: "Branch", shape: branchShape } as const),
  show: ({ head }, { name, oid }) => ({ ...shownText("name", name.slice("refs/heads/".length)), target: oid, is_default: name === head }),
};

const readBranch = operation({
  id: "readBranch",
  policy: readPolicy("RefService/FindBranch"),
  method: "GET",
  address: "/branches/{name}",
  summary: "Show a branch",
  answers: { 200: { meaning: "The branch.", schema: branchShape } },
  serve: async (request, deps) => {
    await using version = await openForRead(deps, request.repository, request);
    return jsonAnswer(branches.show(version, refAt(version, branches, request.rest)));
  },
});

const newBranch = z.strictObject({
  ...givenText("name", "The name, without `refs/heads/`.", 4096),
  target: z.string().max(4096).describe("The start point: any revision."),
});

const createBranch = operation({
  id: "createBranch",
  policy: writePolicy("OperationService/UserCreateBranch"),
  method: "POST",
  address: "/branches",
  summary: "Create a branch",
  body: oneForm(newBranch, ["name"]),
  answers: { 201: { meaning: "The branch.", schema: branchShape, headers: ["Location"] } },
  serve: async (request, deps) => {
    const { body, signal } = request;
    await using write = await openForWrite(deps, request.repository, request);
    const { base } = write;
    const name = givenBytes(body, "name") ?? "";
    const { oid } = await targetOf(base, branches, body.target, signal);
    const ref = { name: branches.prefix + name, oid };
    await changeRef(write, { ref: ref.name, oldOid: zeroOid(base.objectFormat), newOid: oid }, [], signal);
    return jsonAnswer(branches.show(base, ref), { status: 201, headers: { Location: addressOf(request, deps, "branches", name) } });
  },
});

/** What clients can do with branches. */
export const branchOperations: readonly Operation[] = [
  ...[listRefs(branches), readBranch, createBranch],
  ...[moveRef(branches), deleteRef(branches)],
];
