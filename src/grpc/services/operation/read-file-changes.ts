import { CodedError, type MemoryReservation } from "../../../base/index.ts";
import type { FileChange, NewContent, NewContents } from "../../../operations/write/index.ts";
import type { UserCommitFilesActionHeader__Output } from "../../../proto/gen/gitaly/UserCommitFilesActionHeader.ts";
import type { UserCommitFilesRequest__Output } from "../../../proto/gen/gitaly/UserCommitFilesRequest.ts";

/** A streaming decoder for padded base64, which may contain line breaks. */
class Base64Decoder {
  #rest = "";
  #ended = false;

  /** Errors: `internal`, as in Gitaly, for invalid base64. */
  add(chunk: Uint8Array): Buffer {
    const text =
      this.#rest +
      Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength)
        .toString("latin1")
        .replaceAll(/[\r\n]/g, "");
    const whole = text.slice(0, text.length - (text.length % 4));
    this.#rest = text.slice(whole.length);
    if (whole === "") return Buffer.alloc(0);
    if (this.#ended || !/^[A-Za-z0-9+/]*={0,2}$/.test(whole)) throw badContent();
    this.#ended = whole.endsWith("=");
    return Buffer.from(whole, "base64");
  }

  /** Errors: `internal` if the input was truncated. */
  finish(): void {
    if (this.#rest !== "") throw badContent();
  }
}

type Action = UserCommitFilesActionHeader__Output;

const maxChanges = 100_000;
/** The paths of all changes are in memory. */
const maxPathBytes = 32 * 1024 * 1024;
/** What a change takes in memory beside two copies of its paths. */
const changeOverheadBytes = 600;

/** Reads the changes of a commit from a stream of requests, and their content into `contents`. Errors: `internal`, `limit_exceeded`. */
export async function readFileChanges(
  requests: AsyncIterator<UserCommitFilesRequest__Output>,
  contents: NewContents,
  memory?: MemoryReservation,
): Promise<readonly FileChange[]> {
  const changes: FileChange[] = [];
  let pathBytes = 0;
  let pending: PendingAction | undefined;
  for (let item = await requests.next(); !item.done; item = await requests.next()) {
    const { header, content } = item.value.action ?? {};
    if (header) {
      if (pending) changes.push(await pending.finish());
      pathBytes += header.filePath.length + header.previousPath.length;
      if (changes.length === maxChanges || pathBytes > maxPathBytes) {
        throw new CodedError("limit_exceeded", `a commit may have at most ${maxChanges} changes, with ${maxPathBytes} bytes of paths`, {
          maxChanges,
          maxPathBytes,
        });
      }
      memory?.grow(2 * (header.filePath.length + header.previousPath.length) + changeOverheadBytes);
      pending = new PendingAction(header, contents);
    } else if (!content) throw new CodedError("internal", "unhandled action payload type: <nil>");
    else if (pending) await pending.add(content);
    else throw new CodedError("internal", "content sent before action");
  }
  if (pending) changes.push(await pending.finish());
  return changes;
}

/** An action whose content is still arriving. */
class PendingAction {
  readonly #action: Action;
  readonly #contents: NewContents;
  readonly #base64: Base64Decoder | undefined;
  /** Whether the action uses content. Otherwise it is discarded. */
  readonly #takesContent: boolean;

  constructor(action: Action, contents: NewContents) {
    const { action: kind, base64Content, inferContent } = action;
    this.#action = action;
    this.#contents = contents;
    this.#base64 = base64Content ? new Base64Decoder() : undefined;
    this.#takesContent = kind === "CREATE" || kind === "UPDATE" || (kind === "MOVE" && !inferContent);
  }

  async add(chunk: Uint8Array): Promise<void> {
    if (this.#takesContent) await this.#contents.add(this.#base64?.add(chunk) ?? chunk);
  }

  async finish(): Promise<FileChange> {
    const { action, executeFilemode: isExecutable } = this.#action;
    const path = this.#action.filePath.toString("latin1");
    switch (action) {
      case "CREATE":
        return { kind: "create", path, content: await this.#content(), isExecutable };
      case "CREATE_DIR":
        return { kind: "create directory", path };
      case "UPDATE":
        return { kind: "update", path, content: await this.#content() };
      case "MOVE": {
        const from = this.#action.previousPath.toString("latin1");
        return { kind: "move", from, path, content: this.#takesContent ? await this.#content() : undefined };
      }
      case "DELETE":
        return { kind: "delete", path };
      case "CHMOD":
        return { kind: "change mode", path, isExecutable };
      default:
        throw new CodedError("invalid_argument", `NoMethodError: undefined method \`downcase' for ${String(action)}:Integer`);
    }
  }

  async #content(): Promise<NewContent> {
    this.#base64?.finish();
    return await this.#contents.finish();
  }
}

function badContent(): CodedError {
  return new CodedError("internal", "the content is no valid base64");
}
