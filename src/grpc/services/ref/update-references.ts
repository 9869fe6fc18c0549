import { type ByteString, CodedError, forEachInSlices, type MemoryReservation, type RepositoryName } from "../../../base/index.ts";
import { isRefName, isZeroOid, type ObjectFormat, type RefSnapshot, refNameExcess } from "../../../refs/index.ts";
import { RefRefused, type WantedRef, writeRefs } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { objectIdProblem } from "../object-id.ts";
import { refProblemTexts, tryAgainMessage } from "../ref-problem-texts.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** The first rule that a name breaks is reported to the client, in Gitaly's wording. */
const rules: readonly (readonly [RegExp, string])[] = [
  [/^HEAD$/, "HEAD reference not allowed"],
  [/^(?!refs\/)/, "reference is not fully qualified"],
  [/^refs\/$/, "refs/ is not a valid reference"],
  [/\/$/, "reference must not end with slash"],
  [/\.$/, "reference must not end with dot"],
  [/\.\./, "reference must not contain double dots"],
  [/@\{/, "reference must not contain @{"],
  [/[ \t\n]/, "reference must not contain space characters"],
  // biome-ignore lint/suspicious/noControlCharactersInRegex: git forbids them
  [/[\x00-\x1f]/, "reference must not contain control characters"],
  [/[:?[\\^~*\x7f]/, "reference must not contain special characters"],
  [/\/\//, "empty component is not allowed"],
  [/\/\./, "component must not start with dot"],
  [/\.lock(?:\/|$)/, "component must not end with .lock"],
];

type Deps = Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "memory">;
type Update = RequestOf<"UpdateReferences">["updates"][number];

/** The same limit as for a push. */
const maxUpdates = 100_000;
const maxNameBytes = 32 * 1024 ** 2;
/** What an update takes in memory until the call ends, beside three copies of its name. */
const updateOverheadBytes = 700;
const errorType = "gitaly.UpdateReferencesError";

/** UpdateReferences: atomically creates, updates and deletes refs. No hooks run. */
export function updateReferences(deps: Deps) {
  return async (requests: AsyncIterable<RequestOf<"UpdateReferences">>, call: CallContext): Promise<ResponseOf<"UpdateReferences">> => {
    using memory = deps.memory?.reserve();
    const { name, wanted } = await readUpdates(deps, requests, memory, call.signal);
    await writeRefs(deps.repositories(), name, (base) => withCheckedNames(base, wanted), call.signal, call.caller).catch(throwGitalyError);
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}

async function readUpdates(
  { repositories, storageNames }: Deps,
  requests: AsyncIterable<RequestOf<"UpdateReferences">>,
  memory: MemoryReservation | undefined,
  signal: AbortSignal,
): Promise<{ readonly name: RepositoryName; readonly wanted: readonly WantedRef[] }> {
  const wanted = new Map<ByteString, WantedRef>();
  let nameBytes = 0;
  let target: { readonly name: RepositoryName; readonly format: ObjectFormat } | undefined;
  for await (const { repository, updates } of requests) {
    if (!target) {
      const name = targetRepository(repository, storageNames);
      await using version = await repositories().open(name, signal, { toWrite: true });
      target = { name, format: version.objectFormat };
    } else if (repository) throw new CodedError("invalid_argument", "repository set in subsequent request");
    if (updates.length === 0) throw new CodedError("invalid_argument", "no updates specified");
    const { format } = target;
    await forEachInSlices(updates, (update) => {
      const { ref, ...values } = parseUpdate(update, format);
      if (wanted.has(ref)) throw new CodedError("invalid_argument", "multiple updates for one reference", { ref });
      nameBytes += ref.length;
      if (wanted.size === maxUpdates || nameBytes > maxNameBytes) {
        throw new CodedError("limit_exceeded", `a call may have at most ${maxUpdates} updates, with ${maxNameBytes} bytes of names`, {
          maxUpdates,
        });
      }
      memory?.grow(3 * ref.length + updateOverheadBytes);
      wanted.set(ref, { ref, ...values });
    });
  }
  if (!target) throw new CodedError("invalid_argument", "no request message");
  return { name: target.name, wanted: [...wanted.values()] };
}

/** Refs that exist keep their names. Errors: `limit_exceeded`. */
function* withCheckedNames({ refs }: Pick<RefSnapshot, "refs">, wanted: readonly WantedRef[]): Generator<WantedRef> {
  for (const one of wanted) {
    const excess = isZeroOid(one.newOid) ? undefined : refNameExcess(one.ref);
    if (excess !== undefined && !refs.get(one.ref)) throw new CodedError("limit_exceeded", excess, { ref: one.ref.slice(0, 200) });
    yield one;
  }
}

function parseUpdate(update: Update, format: ObjectFormat): WantedRef {
  const [ref, oldOid, newOid] = [update.reference, update.oldObjectId, update.newObjectId].map((bytes) => bytes.toString("latin1")) as [
    ByteString,
    string,
    string,
  ];
  const rule = brokenRefRule(ref);
  if (rule !== undefined) {
    const detail = { type: errorType, message: { invalidFormat: { refs: [update.reference] } } };
    throw new DetailedError("invalid_argument", `validating reference: ${rule}`, detail);
  }
  const oldProblem = oldOid === "" ? undefined : objectIdProblem(oldOid, format);
  if (oldProblem !== undefined) throw new CodedError("invalid_argument", `validating old object ID: ${oldProblem}`);
  const newProblem = objectIdProblem(newOid, format);
  if (newProblem !== undefined) throw new CodedError("invalid_argument", `validating new object ID: ${newProblem}`);
  return { ref, newOid, oldOid: oldOid === "" ? undefined : oldOid };
}

function throwGitalyError(error: unknown): never {
  if (!(error instanceof RefRefused)) throw error;
  const { problem, update, actualOid, fields } = error;
  const referenceName = Buffer.from(update.ref, "latin1");
  const aborted = (message: object) => new DetailedError("conflict", tryAgainMessage, { type: errorType, message }, fields);
  if (problem === "locked") throw aborted({ referencesLocked: { refs: [referenceName] } });
  if (actualOid !== undefined) {
    const ids = { expectedObjectId: Buffer.from(update.oldOid), actualObjectId: Buffer.from(actualOid) };
    throw aborted({ referenceStateMismatch: { referenceName, ...ids } });
  }
  if (problem === "missing object") throw new CodedError("not_found", refProblemTexts[problem], fields);
  // Concurrent writers kept changing the ref.
  if (problem === "elsewhere" || problem === "exists") throw new CodedError("conflict", tryAgainMessage, fields);
  throw new CodedError("failed_precondition", refProblemTexts[problem], fields);
}

/** The rule that `name` breaks as a full ref name. Undefined if it is valid. */
function brokenRefRule(name: ByteString): string | undefined {
  const broken = rules.find(([pattern]) => pattern.test(name));
  if (broken) return broken[1];
  return isRefName(name, true) ? undefined : "reference is too long";
}
