import type { RefProblem } from "../../refs/index.ts";

/** Gitaly's error messages for rejected ref updates. */
export const refProblemTexts: Readonly<Record<RefProblem, string>> = {
  exists: "reference already exists",
  elsewhere: "reference does not point to expected object",
  locked: "reference is already locked",
  "name conflict": "file directory conflict",
  "bad name": "invalid reference format",
  "missing object": "target object missing",
  "no commit": "target object not a commit",
  "bad object": "git refuses a new object",
  other: "the reference cannot be written",
};

/** Gitaly's error message for a call that fails because of concurrent ones. */
export const tryAgainMessage = "The operation could not be completed. Please try again.";
