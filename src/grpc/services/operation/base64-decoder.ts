import { CodedError } from "../../../base/index.ts";

/** A streaming decoder for padded base64, which may contain line breaks. */
export class Base64Decoder {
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

function badContent(): CodedError {
  return new CodedError("internal", "the content is no valid base64");
}
