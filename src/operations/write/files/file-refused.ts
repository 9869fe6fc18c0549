import { type ByteString, type Code, CodedError } from "../../../base/index.ts";

const codes = {
  "empty path": "invalid_argument",
  "invalid path": "invalid_argument",
  "outside the repository": "invalid_argument",
  "reserved path": "invalid_argument",
  "directory exists": "already_exists",
  "file exists": "already_exists",
  "file missing": "not_found",
  "no submodule": "not_found",
  "same commit": "already_exists",
} as const satisfies Readonly<Record<string, Code>>;

/** Why a file change is rejected. */
export type FileProblem = keyof typeof codes;

/** A file change was rejected. */
export class FileRefused extends CodedError {
  readonly problem: FileProblem;
  readonly path: ByteString;

  constructor(problem: FileProblem, path: ByteString) {
    super(codes[problem], `the file cannot be changed: ${problem}`, { path: path.slice(0, 200) });
    this.problem = problem;
    this.path = path;
  }
}
