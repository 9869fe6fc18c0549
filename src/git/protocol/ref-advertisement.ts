import type { ByteString } from "../../base/index.ts";
import { type RefSnapshot, zeroOid } from "../../refs/index.ts";
import { cachedListing, cacheListing, maxListingBytes } from "./listing-cache.ts";
import { encodePkt, encodePktString } from "./pkt-line.ts";
import { sideBand } from "./side-band.ts";

export interface AdvertiseOptions {
  /** Further features of `fetch` in protocol version 2, which the caller serves itself. */
  readonly fetchFeatures?: readonly string[];
  /** The client continues on the same connection, as over SSH. Default: this is the body of `info/refs`, with its `# service=` line. */
  readonly staysOpen?: boolean;
  /** Refs that are not listed, as values of `transfer.hideRefs`. */
  readonly hideRefs?: readonly ByteString[] | undefined;
}

export type GitService = "git-upload-pack" | "git-receive-pack";

/** The protocol version of a request. It is 0 if the client names none or an unknown one. */
export function protocolVersion(gitProtocol: string): 0 | 1 | 2 {
  return gitProtocol === "version=2" ? 2 : gitProtocol === "version=1" ? 1 : 0;
}

const chunkBytes = 131_072;
const uploadPackCapabilities =
  "multi_ack thin-pack side-band side-band-64k ofs-delta shallow deepen-since deepen-not deepen-relative no-progress include-tag " +
  "multi_ack_detailed allow-tip-sha1-in-want allow-reachable-sha1-in-want filter";
const receivePackCapabilities = "report-status report-status-v2 delete-refs side-band-64k quiet atomic ofs-delta push-options";

/** The refs and what the server can do, in pieces of at most 128 KiB. Each is made when it is asked for. */
export function* advertiseRefs(
  view: RefSnapshot,
  service: GitService,
  gitProtocol: string,
  agent: string,
  { fetchFeatures = [], staysOpen = false }: AdvertiseOptions = {},
): Generator<Uint8Array, void, undefined> {
  const version = protocolVersion(gitProtocol);
  const key = [service, version, view.head, view.objectFormat, agent, staysOpen, ...fetchFeatures].join("\0");
  const cached = cachedListing(view.refs, key);
  if (cached) return yield* cached;
  /** Undefined once the response is too large to cache. */
  let chunks: Buffer[] | undefined = [];
  let text = staysOpen ? "" : `${encodePktString(`# service=${service}\n`)}0000`;
  const take = () => {
    const chunk = Buffer.from(text, "latin1");
    if (chunks && chunks.push(chunk) * chunkBytes > maxListingBytes) chunks = undefined;
    text = "";
    return chunk;
  };
  for (const packet of advertisement(view, service, version, agent, { fetchFeatures, staysOpen })) {
    if (text.length + packet.length > chunkBytes) yield take();
    text += packet;
  }
  const last = take();
  if (chunks) cacheListing(view.refs, key, chunks);
  yield last;
}

function* advertisement(
  view: RefSnapshot,
  service: GitService,
  version: 0 | 1 | 2,
  agent: string,
  { fetchFeatures, staysOpen }: Required<Pick<AdvertiseOptions, "fetchFeatures" | "staysOpen">>,
): Generator<string, void, undefined> {
  const upload = service === "git-upload-pack";
  // Over HTTP, `no-done` saves the client the round trip that sends "done".
  const uploadCapabilities = staysOpen ? uploadPackCapabilities : `${uploadPackCapabilities} no-done`;
  if (version === 2 && upload) return yield* [capabilitiesV2(view, agent, fetchFeatures)];
  const lines = refLines(view, upload);
  const symref = upload && view.head !== "HEAD" && view.refs.get(view.head) ? ` symref=HEAD:${view.head}` : "";
  const capabilities = `${upload ? uploadCapabilities : receivePackCapabilities}${symref} object-format=${view.objectFormat} agent=${agent}`;
  const first = lines.next().value ?? `${zeroOid(view.objectFormat)} capabilities^{}`;
  if (version === 1) yield encodePktString("version 1\n");
  yield encodePktString(`${first}\0${capabilities}\n`);
  for (const line of lines) yield encodePktString(`${line}\n`);
  yield "0000";
}

/** A client that pushes gets neither HEAD nor peeled tags. */
function* refLines(view: RefSnapshot, upload: boolean): Generator<string, undefined, undefined> {
  const head = upload ? view.refs.get(view.head) : undefined;
  if (head) yield `${head.oid} HEAD`;
  for (const { name, oid, peeled } of view.refs.withPrefix("")) {
    yield `${oid} ${name}`;
    if (upload && peeled) yield `${peeled} ${name}^{}`;
  }
}

function capabilitiesV2(view: RefSnapshot, agent: string, fetchFeatures: readonly string[]): string {
  const lines = [
    "version 2",
    `agent=${agent}`,
    "ls-refs=unborn",
    `fetch=${["shallow wait-for-done filter", ...fetchFeatures].join(" ")}`,
    "server-option",
    `object-format=${view.objectFormat}`,
    // Git's client requests only the attributes that are listed here, and fails if there are none.
    "object-info=size",
  ];
  return `${lines.map((line) => encodePkt(`${line}\n`).toString("latin1")).join("")}0000`;
}

/**
 * A response that rejects a request of `git-upload-pack` or `git-receive-pack` before any work, with a reason that git shows to its user.
 */
export function refusal(service: GitService, reason: string): Uint8Array {
  const text = Buffer.from(reason.slice(0, 1000));
  if (service === "git-upload-pack") return encodePkt(Buffer.concat([Buffer.from("ERR "), text]));
  return Buffer.concat([...sideBand(3, text), Buffer.from("0000")]);
}
