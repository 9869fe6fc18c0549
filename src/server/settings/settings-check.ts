import { abortable, type Clock, CodedError, type Random, Semaphore, SingleFlight, startDeadline } from "../../base/index.ts";
import { isAuthError } from "../../cluster/index.ts";
import type { NodeCheck } from "../../grpc/services/index.ts";
import { isTokenRefusal } from "../../policy/auth/index.ts";
import type { DigestSettingsResponse, DigestSettingsResponse__Output } from "../../proto/gen/gitaly_gossip/v1/DigestSettingsResponse.ts";
import type { MemberInfo, MemberView } from "../../routing/index.ts";
import type { Settings } from "./access-settings.ts";
import { type Difference, differencesOf, digestSettings, type MemberSettings, readDigests } from "./setting-digests.ts";

export interface SettingsCheckDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly view: () => Pick<MemberView, "self" | "members">;
  readonly readSettings: (signal: AbortSignal) => Promise<Settings>;
  readonly readStoreSecret: (signal: AbortSignal) => Promise<string>;
  readonly fetchDigests: (member: MemberInfo, signal: AbortSignal) => Promise<DigestSettingsResponse__Output>;
}

interface Own {
  readonly settings: Settings;
  readonly storeSecret: string;
}

/** Why a member's settings are unknown. */
type Unknown = "token" | "clock" | "silent" | "key" | "older";
type Outcome = MemberSettings | { readonly node: string; readonly unknown: Unknown };

interface Finding {
  readonly level: "fail" | "note" | "ok";
  readonly text: string;
}

const timeoutMs = 3000;
const maxConcurrent = 32;
/** A result is reused for longer in a larger cluster, where it costs more. */
const reusePerMemberMs = 50;
const maxReuseMs = 5000;
const nonceBytes = 16;
const maxListedNodes = 5;

const unknownFindings: Readonly<Record<Unknown, (nodes: string) => Finding>> = {
  token: (nodes) => ({ level: "fail", text: `auth.token of this node is refused by ${nodes}; every node must accept the others' tokens` }),
  clock: (nodes) => ({ level: "fail", text: `auth.token of this node is refused as expired or early by ${nodes}; synchronize the clocks` }),
  silent: (nodes) => ({ level: "note", text: `not compared with ${nodes}: no digests were received` }),
  key: (nodes) => ({ level: "note", text: `not compared with ${nodes}: the store's url-secret has changed; restart the nodes` }),
  older: (nodes) => ({ level: "ok", text: `not compared with ${nodes}: an older release` }),
};

const differenceFindings: Readonly<Record<Difference["kind"], (setting: string, nodes: string) => Finding>> = {
  conflict: (setting, nodes) => ({ level: "fail", text: `${setting} differs on ${nodes}; make it the same on every node` }),
  rotation: (setting, nodes) => ({ level: "note", text: `${setting} differs on ${nodes}, but is compatible: rotation in progress` }),
  outgoing: (setting, nodes) => ({
    level: "note",
    text: `${setting} differs on ${nodes}; during a rotation, its receiver must accept both`,
  }),
  tolerated: (setting, nodes) => ({ level: "note", text: `${setting} differs on ${nodes}` }),
};

/** Compares the settings that decide access and acceptance with those of the other members. It works only on demand. */
export class SettingsCheck {
  readonly #deps: SettingsCheckDeps;
  readonly #reading = new SingleFlight<Own>();
  readonly #comparing = new SingleFlight<NodeCheck>();
  #storeSecret: string | undefined;
  #last: { readonly check: NodeCheck; readonly untilMs: number } | undefined;

  constructor(deps: SettingsCheckDeps) {
    this.#deps = deps;
  }

  /** This node's settings, for a member that compares. Errors: those of `readStoreSecret`. */
  async digest(signal: AbortSignal): Promise<DigestSettingsResponse> {
    const { settings, storeSecret } = await this.#readOwn(signal);
    return digestSettings(settings, storeSecret, this.#deps.random.bytes(nonceBytes));
  }

  /** The check `settings`; empty without another member. Errors: the signal's reason. */
  async compare(signal: AbortSignal): Promise<readonly NodeCheck[]> {
    const { clock, view } = this.#deps;
    const { self, members } = view();
    // Members of other software have no address. Those that fail or leave are the subject of other checks.
    const peers = members.filter(
      ({ name, status, grpcAddress }) => name !== self && grpcAddress !== "" && ["ready", "warming"].includes(status),
    );
    if (peers.length === 0) return [];
    if (this.#last && clock.monotonic() < this.#last.untilMs) return [this.#last.check];
    const check = await this.#comparing.run("", signal, async (shared) => checkOf(await this.#findings(peers, shared)));
    this.#last = { check, untilMs: clock.monotonic() + Math.min(maxReuseMs, (peers.length - 1) * reusePerMemberMs) };
    return [check];
  }

  #readOwn(signal: AbortSignal): Promise<Own> {
    return this.#reading.run("", signal, async (shared) => {
      this.#storeSecret ??= await this.#deps.readStoreSecret(shared);
      return { storeSecret: this.#storeSecret, settings: await this.#deps.readSettings(shared) };
    });
  }

  async #findings(peers: readonly MemberInfo[], signal: AbortSignal): Promise<readonly Finding[]> {
    using deadline = startDeadline(this.#deps.clock, timeoutMs, signal);
    let own: Own;
    try {
      own = await this.#readOwn(deadline.signal);
    } catch (error) {
      const reason = CodedError.is(error) ? `: ${error.message}` : "";
      return [{ level: "note", text: `not compared, because this node cannot read its hooks or the store's url-secret${reason}` }];
    }
    const permits = new Semaphore(maxConcurrent);
    const outcomes = await Promise.all(peers.map((peer) => this.#ask(peer, own, permits, deadline.signal)));
    const compared = outcomes.filter((outcome) => "settings" in outcome);
    return [
      ...differencesOf(own.settings, compared).map(({ kind, setting, nodes }) => differenceFindings[kind](setting, listOf(nodes))),
      ...Object.entries(unknownFindings).flatMap(([why, finding]) => {
        const nodes = outcomes.filter((outcome) => "unknown" in outcome && outcome.unknown === why).map(({ node }) => node);
        return nodes.length === 0 ? [] : [finding(listOf(nodes))];
      }),
    ];
  }

  /** Never rejects. */
  async #ask(peer: MemberInfo, own: Own, permits: Semaphore, signal: AbortSignal): Promise<Outcome> {
    const { name: node } = peer;
    try {
      using _permit = await permits.acquire(signal);
      const settings = readDigests(await abortable(this.#deps.fetchDigests(peer, signal), signal), own.settings, own.storeSecret);
      return settings ? { node, settings } : { node, unknown: "key" };
    } catch (error) {
      if (isAuthError(error)) return { node, unknown: isTokenRefusal(error) ? "token" : "clock" };
      return { node, unknown: CodedError.is(error, "not_built_yet") ? "older" : "silent" };
    }
  }
}

function checkOf(findings: readonly Finding[]): NodeCheck {
  const at = (level: Finding["level"]) => findings.filter((finding) => finding.level === level).map(({ text }) => text);
  const [failures, notes] = [at("fail"), at("note")];
  const ok = failures.length === 0;
  return { name: "settings", ok, message: [...failures, ...notes, ...at("ok")].join(" | "), ...(ok && notes.length > 0 && { note: true }) };
}

function listOf(nodes: readonly string[]): string {
  const more = nodes.length > maxListedNodes ? ` and ${nodes.length - maxListedNodes} more` : "";
  return `${nodes.toSorted().slice(0, maxListedNodes).join(", ")}${more}`;
}
