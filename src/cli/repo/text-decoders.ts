import type { ByteString } from "../../base/index.ts";
import type { GitCommit__Output } from "../../proto/gen/gitaly/GitCommit.ts";

/** Decodes the bytes of responses as the pages do. */
export interface TextDecoders {
  name(bytes: Buffer): string;
  commit(commit: GitCommit__Output): { readonly author: string; readonly subject: string };
}

/** Loads the decoders on demand, so that other commands start without them. */
export async function loadTextDecoders(): Promise<TextDecoders> {
  const { commitDecoder, decodeText } = await import("../../operations/read/index.ts");
  const text = (bytes: Buffer | undefined): ByteString => bytes?.toString("latin1") ?? "";
  const person = (found: GitCommit__Output["author"]) => ({ name: text(found?.name), email: "", seconds: undefined, timezone: "" });
  return {
    name: (bytes) => decodeText(text(bytes)),
    commit(commit) {
      const [author, subject] = [person(commit.author), text(commit.subject)];
      const decoder = commitDecoder({
        oid: commit.id,
        tree: commit.treeId,
        parents: commit.parentIds,
        author,
        committer: person(commit.committer),
        subject,
        message: text(commit.body),
        encoding: commit.encoding || undefined,
        signature: undefined,
      });
      return { author: decoder.identity(author.name), subject: decoder.message(subject) };
    },
  };
}
