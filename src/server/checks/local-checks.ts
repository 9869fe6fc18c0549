import { constants } from "node:fs";
import { access } from "node:fs/promises";
import { CodedError } from "../../base/index.ts";
import type { Config } from "../../config/index.ts";
import type { NodeCheck } from "../../grpc/services/index.ts";
import { PeriodicTask } from "../../tasks/index.ts";
import { usersOf } from "../describe-access.ts";
import type { NodeParts } from "../node-parts.ts";
import { checkAuditFile, checkHooks } from "./check-files.ts";
import { checkTls, usesTls } from "./check-tls.ts";
import { type CheckWork, WatchedCheck } from "./watched-check.ts";

const intervalMs = 10_000;

/** Repeats the checks of `gitaly check` that concern this machine's programs and files. An idle node starts no process for them. */
export class LocalChecks {
  readonly task: PeriodicTask;
  readonly #checks: readonly WatchedCheck[];
  #isThorough = false;

  /** `tlsHosts` returns the hosts that the node advertises for its TLS listeners. */
  constructor(config: Config, parts: NodeParts, tlsHosts: () => readonly string[]) {
    const { clock, git, scripts, audit } = parts;
    const { auth } = config.httpAccess;
    const { file: auditFile } = config.audit;
    const { signingKey, rotatedSigningKeys = [] } = config.git;
    const keyFiles = [...(signingKey === undefined ? [] : [signingKey]), ...rotatedSigningKeys];
    const checkSigning: CheckWork = async (signal, isThorough) => {
      for (const path of keyFiles) {
        await access(path, constants.R_OK).catch((cause: unknown) => {
          throw new CodedError("bad_config", "the node would not start again, because a key cannot be read", {}, { cause });
        });
      }
      if (isThorough) await git.signer.sign(Buffer.from("trial"), signal);
      return "";
    };
    const checkAudit = async (path: string) => {
      await checkAuditFile(path);
      if (audit?.lastError === undefined) return path;
      throw new CodedError(
        "failed_precondition",
        `the last line went to the node's log instead of ${path}`,
        {},
        { cause: audit.lastError },
      );
    };
    const works: Readonly<Record<string, CheckWork | false>> = {
      git: async (signal, isThorough) => `version ${await git.checkProgram(signal, isThorough)}`,
      signing_key: keyFiles.length > 0 && checkSigning,
      http_access: auth?.method === "basic" && (() => usersOf(auth.passwordFile)),
      tls: usesTls(config) && (() => checkTls(config, tlsHosts(), clock.now())),
      hooks: () => checkHooks(scripts),
      audit_log: auditFile !== undefined && (() => checkAudit(auditFile)),
    };
    this.#checks = Object.entries(works).flatMap(([name, work]) => (work ? new WatchedCheck(name, work, clock) : []));
    const work = async (signal: AbortSignal) => {
      const isThorough = this.#isThorough;
      this.#isThorough = false;
      await Promise.all(this.#checks.map((check) => check.run(signal, isThorough)));
    };
    this.task = new PeriodicTask({ name: "local_checks", intervalMs, firstDelayMs: 0, work }, parts);
  }

  get checks(): readonly NodeCheck[] {
    return this.#checks.flatMap(({ result }) => result ?? []);
  }

  /** Runs all checks now, and thoroughly. Errors: the reason for which the node stops. */
  async refresh(): Promise<void> {
    this.#isThorough = true;
    await this.task.runOnce();
  }
}
