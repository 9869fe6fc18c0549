import { z } from "zod";
import { type ByteString, withoutEnd } from "../../base/index.ts";
import { readMailmap, toCommit } from "../../content/index.ts";
import { type Signature, signatureLine } from "../../edits/index.ts";
import { type NewObject, type ObjectInfo, objectIdOf } from "../../git/index.ts";
import { readPolicy, writePolicy } from "../../policy/index.ts";
import { zeroOid } from "../../refs/index.ts";
import { openForRead, openForWrite } from "../../repository/index.ts";
import { ApiFailure } from "../api-failure.ts";
import { jsonAnswer } from "../json-answer.ts";
import { type Operation, operation } from "../operation.ts";
import { addressOf } from "../page.ts";
import { authorShape, signatureBy } from "../shapes/author.ts";
import { maxMessageBytes, oidShape, personShape, shownPerson } from "../shapes/commit.ts";
import { givenBytes, givenText, oneForm, shownText, textShape } from "../shapes/text.ts";
import { changeRef } from "./change-ref.ts";
import { refAt, targetOf } from "./ref-kind.ts";
import { type DescribedKind, deleteRef, listRefs, moveRef } from "./ref-operations.ts";

const tagFields = {
  ...textShape("name", "The name, without `refs/tags/`."),
  target: oidShape("The object id: usually of a commit, or of an annotated tag."),
  peeled: oidShape("Annotated tags only: the tagged object.").optional(),
};
const tagShape = z.object(tagFields).meta({ id: "Tag", description: "A tag." });

const { message, message_base64 } = textShape("message", "Annotated tags only: the message, up to 64 KiB.");
const wholeTagShape = z
  .object({ ...tagFields, tagger: personShape.optional(), message: message.optional(), message_base64 })
  .meta({ id: "TagWithMessage", description: "A tag with its message." });

const tags: DescribedKind = {
  ...({ address: "tags", prefix: "refs/tags/", title: "Tag", shape: tagShape } as const),
  show: (_version, { name, oid, peeled }) => ({
    ...shownText("name", name.slice("refs/tags/".length)),
    target: oid,
    ...(peeled && { peeled }),
  }),
};

const readTag = operation({
  id: "readTag",
  policy: readPolicy("RefService/FindTag"),
  method: "GET",
  address: "/tags/{name}",
  summary: "Show a tag",
  answers: { 200: { meaning: "The tag.", schema: wholeTagShape } },
  serve: async (request, deps) => {
    await using version = await openForRead(deps, request.repository, request);
    const ref = refAt(version, tags, request.rest);
    const shown = tags.show(version, ref);
    const info = await version.describeObject(ref.oid, {}, request.signal);
    const tag = info?.type === "tag" ? await version.readObject(ref.oid, {}, request.signal) : undefined;
    if (!tag) return jsonAnswer(shown);
    const { author: tagger, message } = toCommit(tag, await readMailmap(version, request.signal));
    const text = shownText("message", message.slice(0, maxMessageBytes));
    return jsonAnswer({ ...shown, tagger: shownPerson(tagger), ...text });
  },
});

const newTag = z.strictObject({
  ...givenText("name", "The name, without `refs/tags/`.", 4096),
  target: z.string().max(4096).describe("The target: any revision."),
  ...givenText("message", "Makes an annotated tag, which needs an author.", maxMessageBytes),
  author: authorShape.optional(),
});

const createTag = operation({
  id: "createTag",
  policy: writePolicy("OperationService/UserCreateTag"),
  method: "POST",
  address: "/tags",
  summary: "Create a tag",
  body: oneForm(newTag, ["name"], ["message"]).meta({
    dependentRequired: { message: ["author"], message_base64: ["author"] },
    dependentSchemas: { author: { anyOf: [{ required: ["message"] }, { required: ["message_base64"] }] } },
  }),
  answers: { 201: { meaning: "The tag.", schema: tagShape, headers: ["Location"] } },
  serve: async (request, deps) => {
    const { body, signal } = request;
    const text = givenBytes(body, "message");
    if ((text === undefined) !== (body.author === undefined)) {
      throw new ApiFailure(400, "a tag with a message needs an author, and one without a message has none");
    }
    await using write = await openForWrite(deps, request.repository, request);
    const { objectFormat } = write.base;
    const name = givenBytes(body, "name") ?? "";
    const target = await targetOf(write.base, tags, body.target, signal);
    const object = text === undefined || !body.author ? undefined : tagObject(name, target, signatureBy(body.author, deps.clock), text);
    const oid = object ? objectIdOf(object, objectFormat) : target.oid;
    const ref = { name: tags.prefix + name, oid, ...(object && { peeled: target.oid }) };
    await changeRef(write, { ref: ref.name, oldOid: zeroOid(objectFormat), newOid: oid }, object ? [object] : [], signal);
    return jsonAnswer(tags.show(write.base, ref), { status: 201, headers: { Location: addressOf(request, deps, "tags", name) } });
  },
});

function tagObject(name: ByteString, target: ObjectInfo, tagger: Signature, text: ByteString): NewObject {
  const lines = [`object ${target.oid}`, `type ${target.type}`, `tag ${name}`, `tagger ${signatureLine(tagger)}`];
  return { type: "tag", content: Buffer.from(`${lines.join("\n")}\n\n${withoutEnd(text, "\n")}\n`, "latin1") };
}

/** What clients can do with tags. */
export const tagOperations: readonly Operation[] = [listRefs(tags), readTag, createTag, moveRef(tags), deleteRef(tags)];
