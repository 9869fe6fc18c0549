import { createHmac } from "node:crypto";
import type { DigestSettingsResponse, DigestSettingsResponse__Output } from "../../proto/gen/gitaly_gossip/v1/DigestSettingsResponse.ts";
import type { Setting, Settings } from "./access-settings.ts";

/** A member's settings, in terms of this node's values. A value that this node does not have is its digest. */
export interface MemberSettings {
  readonly node: string;
  readonly settings: Settings;
}

/** A setting in which members differ. */
export interface Difference {
  readonly setting: string;
  /** `rotation`: every node accepts what any node sends. */
  readonly kind: "conflict" | "rotation" | NonNullable<Setting["ifDifferent"]>;
  readonly nodes: readonly string[];
}

const digestBytes = 16;

/**
 * Digests a node's settings. The key is derived from `storeSecret`, which no client has, even one with the token. So a caller cannot test
 * guesses of a weak secret, and with a fresh `nonce` cannot tell whether two responses describe the same value.
 */
export function digestSettings(settings: Settings, storeSecret: string, nonce: Uint8Array): DigestSettingsResponse {
  const digest = digester(storeSecret, nonce);
  const digested = Object.entries(settings).flatMap(([name, setting]) => {
    if (!setting) return [];
    const accepted = setting.accepted.map((value) => digest(name, value));
    return [{ name, accepted, ...(setting.used !== undefined && { used: digest(name, setting.used) }) }];
  });
  return { nonce, keyCheck: digest("", ""), settings: digested };
}

/** Recognises this node's values in a member's digests. Undefined if the member has another store secret. */
export function readDigests(response: DigestSettingsResponse__Output, own: Settings, storeSecret: string): Settings | undefined {
  const digest = digester(storeSecret, response.nonce);
  if (!digest("", "").equals(response.keyCheck)) return undefined;
  const theirs = new Map(response.settings.map((setting) => [setting.name, setting]));
  const read = (name: string, { accepted: values }: Setting): Setting | undefined => {
    const found = theirs.get(name);
    if (!found) return undefined;
    const known = new Map(values.map((value) => [digest(name, value).toString("hex"), value]));
    const recognise = (bytes: Uint8Array) => {
      const hex = Buffer.from(bytes).toString("hex");
      return known.get(hex) ?? `\0${hex}`;
    };
    return { used: found.used.length === 0 ? undefined : recognise(found.used), accepted: found.accepted.map(recognise) };
  };
  return Object.fromEntries(Object.entries(own).map(([name, setting]) => [name, setting && read(name, setting)]));
}

function digester(storeSecret: string, nonce: Uint8Array): (name: string, value: string) => Buffer {
  const key = createHmac("sha256", storeSecret).update("gitaly-settings-1\n").update(nonce).digest();
  return (name, value) => createHmac("sha256", key).update(`${name}\n${value}`).digest().subarray(0, digestBytes);
}

/** The settings in which members differ from this node, or refuse each other. A setting that only one side has is no difference. */
export function differencesOf(own: Settings, members: readonly MemberSettings[]): Difference[] {
  return Object.entries(own).flatMap(([setting, ours]): Difference[] => {
    if (!ours) return [];
    const others = members.flatMap(({ node, settings: { [setting]: theirs } }) => (theirs ? [{ node, ...theirs }] : []));
    const difference = (kind: Difference["kind"], differing: typeof others) =>
      differing.length === 0 ? [] : [{ setting, kind, nodes: differing.map(({ node }) => node) }];
    const different = others.filter((theirs) => !isSame(ours, theirs));
    if (ours.ifDifferent) return difference(ours.ifDifferent, different);
    const direct = different.filter((theirs) => !admits(ours, theirs) || !admits(theirs, ours));
    if (direct.length > 0) return difference("conflict", direct);
    // Two members that are two steps apart in a rotation each agree with a node between them.
    const sent = [...new Set(others.flatMap(({ used }) => used ?? []))];
    const refusing = different.filter(({ accepted }) => sent.some((value) => !accepted.includes(value)));
    return refusing.length > 0 ? difference("conflict", refusing) : difference("rotation", different);
  });
}

function isSame(a: Setting, b: Setting): boolean {
  return a.used === b.used && new Set([...a.accepted, ...b.accepted]).size === Math.min(a.accepted.length, b.accepted.length);
}

/** Whether `receiver` accepts what `sender` sends. Of two lists that only verify, such as CAs, one common entry is enough. */
function admits(receiver: Setting, { used, accepted }: Setting): boolean {
  return (used === undefined ? accepted : [used]).some((value) => receiver.accepted.includes(value));
}
