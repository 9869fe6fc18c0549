import { rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { TlsOptions } from "../../../src/network/index.ts";
import { createCertificate, type TestCertificate } from "./certificates.ts";

/** A node's files for TLS in a directory, with a certificate from an authority of their own. */
export class TlsFiles {
  readonly authority = createCertificate({ subject: "a test's authority" });
  readonly options: TlsOptions;
  readonly #dir: string;

  private constructor(dir: string) {
    this.#dir = dir;
    this.options = {
      ...{ certificatePath: join(dir, "node.crt"), keyPath: join(dir, "node.key"), key: undefined },
      ...{ clientCaPath: undefined, caPath: join(dir, "ca.crt"), minVersion: "TLSv1.2" },
    };
  }

  /** Writes the authority as `ca.crt`, and a certificate for 127.0.0.1 and localhost as `node.crt` and `node.key`. */
  static async create(dir: string): Promise<TlsFiles> {
    const files = new TlsFiles(dir);
    await files.write("ca.crt", files.authority.certificate);
    await files.replace(files.issue());
    return files;
  }

  /** The environment of a node that has these files, and listeners over TLS on loopback. */
  get settings(): Readonly<Record<string, string>> {
    const { certificatePath = "", keyPath = "", caPath = "" } = this.options;
    return {
      ...{ GITALY_TLS_LISTEN_ADDR: "127.0.0.1:0", GITALY_HTTPS_ADDR: "127.0.0.1:0" },
      ...{ GITALY_TLS_CERTIFICATE_PATH: certificatePath, GITALY_TLS_KEY_PATH: keyPath, GITALY_TLS_CA_PATH: caPath },
    };
  }

  /** A new certificate from the authority. */
  issue(wanted: Omit<Parameters<typeof createCertificate>[0], "issuer"> = {}): TestCertificate {
    return createCertificate({ hosts: ["127.0.0.1", "localhost"], ...wanted, issuer: this.authority });
  }

  /** Replaces the certificate and then its key, as a program does that renews them. */
  async replace({ certificate, key }: TestCertificate): Promise<void> {
    await this.write("node.crt", certificate);
    await this.write("node.key", key);
  }

  async write(name: string, text: string): Promise<string> {
    const path = join(this.#dir, name);
    await writeFile(`${path}.new`, text, { mode: 0o600 });
    await rename(`${path}.new`, path);
    return path;
  }
}
