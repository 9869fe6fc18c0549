import * as z from "zod";
import { CodedError } from "../base/index.ts";

/** Maximum objects in one batch. Git-lfs sends 100. */
const maxBatch = 1000;
const maxPathLength = 4096;

const oid = z.string().regex(/^[0-9a-f]{64}$/);
const pointer = z.object({ oid, size: z.int().min(0) });

/** The content of an LFS pointer file. */
export type Pointer = z.infer<typeof pointer>;

const batch = z.object({
  operation: z.enum(["download", "upload"]),
  transfers: z.array(z.string()).nullish(),
  // An invalid object does not fail the whole batch.
  objects: z.array(z.object({ oid: z.string(), size: z.number() })).max(maxBatch, `a batch may have at most ${maxBatch} objects`),
  hash_algo: z.literal("sha256").nullish(),
});
const lockPath = z.object({ path: z.string().min(1).max(maxPathLength) });
const unlock = z.object({ force: z.boolean().nullish() });
const page = z.object({ cursor: z.string().nullish(), limit: z.int().min(0).nullish() });

export const readBatch = reader(batch);
export const readPointer = reader(pointer);
export const readLockPath = reader(lockPath);
export const readUnlock = reader(unlock);
export const readPage = reader(page);

/** Whether an entry of a batch is a pointer. */
export function isPointer(value: Pointer): boolean {
  return pointer.safeParse(value).success;
}

/** Validates a request body, and drops unknown fields. Errors: `invalid_argument`. */
function reader<T>(schema: z.ZodType<T>): (body: unknown) => T {
  return (body) => {
    const { data, error } = schema.safeParse(body);
    if (data !== undefined) return data;
    const [issue] = error?.issues ?? [];
    const isBatchTooLong = issue?.code === "too_big" && issue.origin === "array";
    throw new CodedError("invalid_argument", isBatchTooLong ? issue.message : "the request does not follow the LFS API", {
      field: issue?.path.join("."),
      problem: issue?.message,
    });
  };
}

/** A per-object error, which git-lfs shows to the user. */
interface ObjectError {
  readonly code: number;
  readonly message: string;
}

/** A request that the client sends next. */
export interface Action {
  readonly href: string;
  readonly header?: Readonly<Record<string, string>>;
  readonly expires_in?: number;
}

/** The response for one object. Without `actions` and `error`, the client has nothing to upload. */
export interface BatchObject {
  readonly oid: string;
  readonly size: number;
  readonly authenticated?: true;
  readonly actions?: { readonly download?: Action; readonly upload?: Action; readonly verify?: Action };
  readonly error?: ObjectError;
}

export interface BatchResponse {
  readonly transfer: "basic" | "tus";
  readonly hash_algo: "sha256";
  readonly objects: readonly BatchObject[];
}

/** A lock as git-lfs sees it. */
export interface LockMessage {
  readonly id: string;
  readonly path: string;
  readonly locked_at: string;
  readonly owner: { readonly name: string };
}
