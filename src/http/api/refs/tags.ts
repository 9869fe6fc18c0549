import * as z from "zod";
import { type ByteString, trimTrailing } from "../../../base/index.ts";
import { type NewObject, type ObjectInfo, objectIdOf } from "../../../git/index.ts";
import { commitDecoder, readMailmap, toCommit } from "../../../operations/read/index.ts";
import { type Signature, signatureLine } from "../../../operations/write/index.ts";
import { readPolicy, writePolicy } from "../../../policy/admission/index.ts";
import { zeroOid } from "../../../refs/index.ts";
import { openForRead, openForWrite } from "../../../repository/index.ts";
import { ApiError } from "../api-error.ts";
import { jsonResponse } from "../json-response.ts";
import { type Operation, operation } from "../operation.ts";
import { resourceUrl } from "../page.ts";
import { authorSchema, formatMessage, formatPerson, maxMessageBytes, oidSchema, personSchema, toSignature } from "../schemas/commit.ts";
import { formatText, textInputBytes, textInputSchema, textOrBase64, textSchema } from "../schemas/text.ts";
import { changeRef } from "./change-ref.ts";
import { checkNewName, refAt, targetOf } from "./ref-kind.ts";
import { type DescribedKind, deleteRef, listRefs, moveRef } from "./ref-operations.ts";

const tagFields = {
  ...textSchema("name", "The name, without `refs/tags/`."),
  target: oidSchema("The object id: usually of a commit, or of an annotated tag."),
  peeled: oidSchema("Annotated tags only: the tagged object.").optional(),
};
const tagSchema = z.object(tagFields).meta({ id: "Tag", description: "A tag." });

const { message, message_base64 } = textSchema("message", "Annotated tags only: the message, up to 64 KiB.");
const fullTagSchema = z
  .object({ ...tagFields, tagger: personSchema.optional(), message: message.optional(), message_base64 })
  .meta({ id: "TagWithMessage", description: "A tag with its message." });

const tags: DescribedKind = {
  ...({ address: "tags", prefix: "refs/tags/", title: "Tag", schema: tagSchema } as const),
  format: (_version, { name, oid, peeled }) => ({
    ...formatText("name", name.slice("refs/tags/".length)),
    target: oid,
    ...(peeled && { peeled }),
  }),
};

const readTag = operation({
  id: "readTag",
  policy: readPolicy("RefService/FindTag"),
  method: "GET",
  pathTemplate: "/tags/{name}",
  summary: "Show a tag",
  responses: { 200: { meaning: "The tag.", schema: fullTagSchema } },
  serve: async (request, deps) => {
    await using version = await openForRead(deps, request.repository, request);
    const ref = refAt(version, tags, request.rest);
    const formatted = tags.format(version, ref);
    const info = await version.describeObject(ref.oid, {}, request.signal);
    const tag = info?.type === "tag" ? await version.readObject(ref.oid, {}, request.signal) : undefined;
    if (!tag) return jsonResponse(formatted);
    const parsed = toCommit(tag, await readMailmap(version, request.signal));
    return jsonResponse({ ...formatted, tagger: formatPerson(parsed.author, commitDecoder(parsed)), ...formatMessage(parsed) });
  },
});

const newTag = z.strictObject({
  ...textInputSchema("name", "The name, without `refs/tags/`.", 4096),
  target: z.string().max(4096).describe("The target: any revision."),
  ...textInputSchema("message", "Makes an annotated tag, which needs an author.", maxMessageBytes),
  author: authorSchema.optional(),
});

const createTag = operation({
  id: "createTag",
  policy: writePolicy("OperationService/UserCreateTag"),
  method: "POST",
  pathTemplate: "/tags",
  summary: "Create a tag",
  body: textOrBase64(newTag, ["name"], ["message"]).meta({
    dependentRequired: { message: ["author"], message_base64: ["author"] },
    dependentSchemas: { author: { anyOf: [{ required: ["message"] }, { required: ["message_base64"] }] } },
  }),
  responses: { 201: { meaning: "The tag.", schema: tagSchema, headers: ["Location"] } },
  serve: async (request, deps) => {
    const { body, signal } = request;
    const text = textInputBytes(body, "message");
    if ((text === undefined) !== (body.author === undefined)) {
      throw new ApiError(400, "a tag with a message needs an author, and one without a message has none");
    }
    await using write = await openForWrite(deps, request.repository, request);
    const { objectFormat } = write.base;
    const name = textInputBytes(body, "name") ?? "";
    checkNewName(write.base, name);
    const target = await targetOf(write.base, tags, body.target, signal);
    const object = text === undefined || !body.author ? undefined : tagObject(name, target, toSignature(body.author, deps.clock), text);
    const oid = object ? objectIdOf(object, objectFormat) : target.oid;
    const ref = { name: tags.prefix + name, oid, ...(object && { peeled: target.oid }) };
    await changeRef(write, { ref: ref.name, oldOid: zeroOid(objectFormat), newOid: oid }, object ? [object] : [], signal);
    return jsonResponse(tags.format(write.base, ref), { status: 201, headers: { Location: resourceUrl(request, deps, "tags", name) } });
  },
});

function tagObject(name: ByteString, target: ObjectInfo, tagger: Signature, text: ByteString): NewObject {
  const lines = [`object ${target.oid}`, `type ${target.type}`, `tag ${name}`, `tagger ${signatureLine(tagger)}`];
  return { type: "tag", content: Buffer.from(`${lines.join("\n")}\n\n${trimTrailing(text, "\n")}\n`, "latin1") };
}

export const tagOperations: readonly Operation[] = [listRefs(tags), readTag, createTag, moveRef(tags), deleteRef(tags)];
