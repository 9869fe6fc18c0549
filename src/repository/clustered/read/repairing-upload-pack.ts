import { type Clock, CodedError, nextSlice, Slices } from "../../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../cache/index.ts";
import { type Git, isReportedToClient, type UploadPackOptions } from "../../../git/index.ts";
import type { Logger } from "../../../observability/index.ts";
import { CacheRepair } from "./cache-repair.ts";
import { ReplayableBody } from "./replayable-body.ts";

/** The first output is held back up to this size or time. If files are damaged, git reports that in its first bytes. */
const heldBackBytes = 512;
const heldBackMs = 1000;

/**
 * Runs `git upload-pack`. If it fails because of damaged cache files before the client has received anything, runs it
 * once more.
 */
export async function* repairingUploadPack(
  deps: { readonly git: Git; readonly cache: RepositoryCache; readonly clock: Clock; readonly logger: Logger },
  pin: VersionPin,
  body: AsyncIterable<Uint8Array>,
  options: UploadPackOptions,
): AsyncGenerator<Uint8Array> {
  const damage = new CacheRepair(pin, deps);
  const replayable = new ReplayableBody(body);
  try {
    for (let attempt = 1; ; attempt++) {
      const heldBack: Uint8Array[] = [];
      const startedMs = deps.clock.monotonic();
      let bytes = 0;
      let hasSent = false;
      let failure: unknown;
      try {
        for await (const chunk of deps.git.uploadPack(pin, replayable.read(), options)) {
          bytes += chunk.length;
          heldBack.push(chunk);
          hasSent ||= bytes >= heldBackBytes || deps.clock.monotonic() - startedMs >= heldBackMs;
          if (hasSent) yield* heldBack.splice(0);
        }
      } catch (error) {
        failure = error;
      }
      const suspicion = failure ?? (await missingTarget(pin, heldBack));
      if (attempt === 1 && suspicion !== undefined && (await damage.afterError(suspicion, options.signal))) {
        if (!hasSent && replayable.replayable) continue;
        throw new CodedError(
          "node_unavailable",
          "a damaged copy of the repository was removed; try again",
          { relativePath: pin.generation.path },
          { cause: suspicion, retryAfterMs: 100 },
        );
      }
      if (failure !== undefined && !isReportedToClient(failure)) throw failure;
      yield* heldBack;
      return;
    }
  } finally {
    await replayable.close();
  }
}

/** Detects git's "not our ref" response for an object that a ref points at. That means git cannot read its own files. */
async function missingTarget(pin: VersionPin, response: readonly Uint8Array[]): Promise<CodedError | undefined> {
  const oid = /^[0-9a-f]{4}ERR [^\n]*not our ref ([0-9a-f]{40,64})/.exec(Buffer.concat(response).toString("latin1"))?.[1];
  if (oid === undefined) return undefined;
  const slices = new Slices();
  for (const ref of pin.refs.withPrefix("refs/")) {
    if (slices.isOver()) await nextSlice();
    if (ref.oid === oid || ref.peeled === oid) return new CodedError("corrupt", "git does not find an object that a ref names", { oid });
  }
  return undefined;
}
