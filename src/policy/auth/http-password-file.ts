import { stat } from "node:fs/promises";
import { type Clock, CodedError, errnoOf, readTextFile } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";

/** The content of a file that `htpasswd -B` writes. */
export interface PasswordList {
  /** The bcrypt hash of each user's password. */
  readonly hashes: ReadonlyMap<string, string>;
  /** The 1-based numbers of invalid lines. */
  readonly badLines: readonly number[];
}

const maxFileBytes = 16 * 1024 * 1024;
/** How often the file is checked for changes. */
const recheckMs = 1000;
/** File timestamps have a granularity of up to two seconds, so a second change within that time may go unnoticed. */
const stableAfterMs = 2500;
/** A bcrypt cost above 16 takes several seconds per password. */
const linePattern = /^([^:\p{Cc}]{1,255}):(\$2[aby]\$(?:0[4-9]|1[0-6])\$[./A-Za-z0-9]{53})(?::.*)?$/u;

/** Parses `USER:HASH` lines. Empty lines and lines that start with `#` are ignored. If a user has two lines, the first one applies. */
export function parsePasswords(text: string): PasswordList {
  const hashes = new Map<string, string>();
  const badLines: number[] = [];
  for (const [index, raw] of text.split("\n").entries()) {
    const entry = raw.trimEnd();
    if (entry === "" || entry.startsWith("#")) continue;
    const [, user, hash] = linePattern.exec(entry) ?? [];
    if (user === undefined || hash === undefined) badLines.push(index + 1);
    else if (!hashes.has(user)) hashes.set(user, hash);
  }
  return { hashes, badLines };
}

/** Reads a password file. Errors: `bad_config` if it cannot be read. */
export async function readPasswords(path: string): Promise<PasswordList> {
  try {
    const { size } = await stat(path);
    if (size > maxFileBytes) throw new CodedError("bad_config", "the password file is too large", { path, maxFileBytes });
    return parsePasswords(await readTextFile(path));
  } catch (error) {
    if (CodedError.is(error)) throw error;
    throw new CodedError("bad_config", "the password file cannot be read", { key: "http.password_file", path, errno: errnoOf(error) });
  }
}

/** A password file that is reloaded when it changes. */
export class PasswordFile {
  readonly #path: string;
  readonly #deps: { readonly clock: Clock; readonly logger: Logger };
  #list: PasswordList = { hashes: new Map(), badLines: [] };
  #stamp = "";
  #isStable = false;
  #checkedAtMs = Number.NEGATIVE_INFINITY;
  #reloading: Promise<void> | undefined;

  private constructor(path: string, deps: { readonly clock: Clock; readonly logger: Logger }) {
    this.#path = path;
    this.#deps = deps;
  }

  /** Errors: `bad_config` if the file cannot be read. */
  static async open(path: string, deps: { readonly clock: Clock; readonly logger: Logger }): Promise<PasswordFile> {
    const file = new PasswordFile(path, deps);
    await file.#reloadIfChanged();
    return file;
  }

  /** A user's entry in {@link hashes}. */
  async hashOf(user: string): Promise<string | undefined> {
    return (await this.hashes()).get(user);
  }

  /** The password hashes by user, at most a second stale. If the file cannot be read, its last content applies. */
  async hashes(): Promise<PasswordList["hashes"]> {
    const { clock, logger } = this.#deps;
    if (clock.monotonic() - this.#checkedAtMs >= recheckMs) {
      this.#reloading ??= this.#reloadIfChanged()
        .catch((error: unknown) => logger.error("the password file cannot be read, so its last contents stay in use", { error }))
        .finally(() => {
          this.#reloading = undefined;
        });
      await this.#reloading;
    }
    return this.#list.hashes;
  }

  async #reloadIfChanged(): Promise<void> {
    const { clock, logger } = this.#deps;
    this.#checkedAtMs = clock.monotonic();
    const stats = await stat(this.#path, { bigint: true }).catch(() => undefined);
    const stamp = stats === undefined ? "" : [stats.dev, stats.ino, stats.size, stats.mtimeNs, stats.ctimeNs].join(":");
    const isSame = stats !== undefined && stamp === this.#stamp;
    if (isSame && this.#isStable) return;
    this.#list = await readPasswords(this.#path);
    this.#stamp = stamp;
    this.#isStable = stats !== undefined && clock.now() - Number(stats.ctimeMs) > stableAfterMs;
    if (isSame) return;
    const { hashes, badLines } = this.#list;
    if (badLines.length > 0)
      logger.warn("lines of the password file are not USER:HASH with a bcrypt hash", { path: this.#path, lines: badLines.slice(0, 20) });
    logger.info("read the password file", { path: this.#path, users: hashes.size });
  }
}
