import { type ByteString, CodedError, displayText } from "../../../base/index.ts";

const messages = {
  filter: ".gitattributes selects a filter for this path that the server cannot run; commit the file from a clone",
  encoding:
    ".gitattributes sets working-tree-encoding for this path, so git stores it as UTF-8; send the content as UTF-8, with only characters of that encoding",
  "other LFS server":
    ".gitattributes selects filter=lfs for this path, and .lfsconfig names the LFS server; upload the object there and commit its pointer",
  "moved pointer": "the file is in LFS, and .gitattributes does not select filter=lfs for its new path; send its content with the move",
} as const;

/** A file cannot be committed as its attributes demand. */
export class AttributeRefused extends CodedError {
  readonly path: ByteString;

  constructor(problem: keyof typeof messages, path: ByteString) {
    super("failed_precondition", messages[problem], { path: displayText(path.slice(0, 200)) });
    this.path = path;
  }
}
