import type { RepositoryMessage } from "./gitaly-scene.ts";
import { jane } from "./operation-user.ts";

const bytes = (text: string) => Buffer.from(text, "latin1");

/** A change of a file for UserCommitFiles: its action, and the messages with its content. */
export type Change = readonly [action: object, ...content: string[]];

/** Any change. `path` and `content` hold bytes. */
export function change(action: string | number, path: string, fields: object = {}, ...content: string[]): Change {
  return [{ action, filePath: bytes(path), ...fields }, ...content];
}

/** A new file. */
export function create(path: string, ...content: string[]): Change {
  return change("CREATE", path, {}, ...content);
}

/** The requests of a call of UserCommitFiles that changes `main`. */
export function commitRequests(repository: RepositoryMessage, changes: readonly Change[], fields: object = {}): object[] {
  return [
    { header: { repository, user: jane, branchName: bytes("main"), commitMessage: bytes("Change files"), ...fields } },
    ...changes.flatMap(([header, ...content]) => [
      { action: { header } },
      ...content.map((text) => ({ action: { content: bytes(text) } })),
    ]),
  ];
}
