import type { RefProblem, Rejection } from "../../refs/index.ts";

const patterns: readonly (readonly [RefProblem, RegExp])[] = [
  ["exists", /reference already exists/],
  ["locked", /\.lock exists|\.lock': File exists/],
  ["elsewhere", /is at [0-9a-f]+ but expected|unable to resolve reference/],
  ["name conflict", /exists; cannot create|at the same time/],
  ["bad name", /bad name|invalid ref format/],
  ["no commit", /non-commit object/],
  ["missing object", /nonexistent object/],
];

/** Classifies a message of `git update-ref`, which reports failures only as text. */
export function gitRejection(reason: string): Rejection {
  return { problem: patterns.find(([, pattern]) => pattern.test(reason))?.[0] ?? "other", reason };
}
