import { type AddedLater, CodedError } from "../base/index.ts";

/** Kind of work that a process does. New behaviour is enabled for jobs first, since a failed job is retried without anyone noticing. */
export type ProcessRole = "web" | "job";

/** Settings that can change at run time. */
export interface SwitchValues {
  /** Sends reads to replicas. Off: everything runs on the primary. Default on. */
  readonly replicaReads: boolean;
  /** A standby that feeds others reports the end of its log. Off: only a primary does. Default on. */
  readonly useNewLoadBalancerQuery: boolean;
  /** Ignores the time limit of replica lag. Default off. */
  readonly ignoreReplicationLagTime: boolean;
  /** Doubles the time limit of replica lag. Default off. */
  readonly doubleReplicationLagTime: boolean;
  /** Redis compares positions before it writes or removes one. Off, for Redis servers without scripts: the last write wins. Default on. */
  readonly atomicSticking: boolean;
  /** A connection failure or a new primary releases the connections to all servers, not only the affected one. A boolean, default off. */
  readonly forceReleaseHosts?: AddedLater;
}

export type SwitchName = keyof SwitchValues;

/** On or off, for all processes or per role. A role that is not named keeps the default. */
export type SwitchSetting = boolean | { readonly [role in ProcessRole]?: boolean };

export type SwitchSettings = { readonly [name in SwitchName]?: SwitchSetting };

export const defaultSwitches: Readonly<Record<SwitchName, boolean>> = {
  replicaReads: true,
  useNewLoadBalancerQuery: true,
  ignoreReplicationLagTime: false,
  doubleReplicationLagTime: false,
  atomicSticking: true,
  forceReleaseHosts: false,
};

/** The switches of one process. Readers always see the current value. */
export class Switches implements SwitchValues {
  readonly role: ProcessRole;
  readonly #values: { -readonly [name in SwitchName]: boolean };

  constructor(settings: SwitchSettings, role: ProcessRole) {
    this.role = role;
    this.#values = { ...defaultSwitches };
    for (const [name, setting] of Object.entries(settings)) this.set(name as SwitchName, setting);
  }

  /** Changes one switch. Every process may receive the same setting; each applies the part for its role. Errors: `bad_config`. */
  set(name: SwitchName, setting: SwitchSetting): void {
    const key = `switches.${name}`;
    if (!Object.hasOwn(defaultSwitches, name))
      throw new CodedError("bad_config", "unknown switch", { key, known: Object.keys(defaultSwitches) });
    if (!isSetting(setting)) throw new CodedError("bad_config", "a switch takes a boolean, or booleans for `web` and `job`", { key });
    this.#values[name] = typeof setting === "boolean" ? setting : (setting[this.role] ?? defaultSwitches[name]);
  }

  get replicaReads(): boolean {
    return this.#values.replicaReads;
  }

  get useNewLoadBalancerQuery(): boolean {
    return this.#values.useNewLoadBalancerQuery;
  }

  get ignoreReplicationLagTime(): boolean {
    return this.#values.ignoreReplicationLagTime;
  }

  get doubleReplicationLagTime(): boolean {
    return this.#values.doubleReplicationLagTime;
  }

  get atomicSticking(): boolean {
    return this.#values.atomicSticking;
  }

  get forceReleaseHosts(): boolean {
    return this.#values.forceReleaseHosts;
  }
}

function isSetting(setting: unknown): boolean {
  if (typeof setting !== "object" || setting === null) return typeof setting === "boolean";
  return Object.entries(setting).every(([role, on]) => (role === "web" || role === "job") && (on === undefined || typeof on === "boolean"));
}
