import { type ByteString, type Code, CodedError } from "../../../base/index.ts";

/** Why a file change is rejected. */
export type FileProblem =
  | "empty path"
  | "invalid path"
  | "outside the repository"
  | "reserved path"
  | "directory exists"
  | "file exists"
  | "file missing"
  | "no submodule"
  | "same commit";

const codes: Readonly<Record<FileProblem, Code>> = {
  "empty path": "invalid_argument",
  "invalid path": "invalid_argument",
  "outside the repository": "invalid_argument",
  "reserved path": "invalid_argument",
  "directory exists": "already_exists",
  "file exists": "already_exists",
  "file missing": "not_found",
  "no submodule": "not_found",
  "same commit": "already_exists",
};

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
