import type { SecureContextOptions } from "node:tls";
import { type Clock, CodedError, sharedAbortController } from "../base/index.ts";
import type { Counter, Logger, Metrics } from "../observability/index.ts";
import { certificateEnd } from "./certificate-end.ts";
import {
  type CertificateFiles,
  checkCertificateFiles,
  loadCertificateFiles,
  readCertificateFiles,
  type TlsOptions,
} from "./certificate-files.ts";
import type { ClientTls } from "./client-tls.ts";

interface NodeTlsDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** The files are compared with their last content after this time. They are small, and not every file system tells of changes. */
const lookAgainMs = 1000;
/** How often the log repeats that the certificate ends. */
const remindMs = 24 * 3_600_000;

/** A node's certificates: for its listeners, and for its calls to other nodes. Reads the files again when they change. */
export class NodeTls implements Disposable {
  readonly #options: TlsOptions;
  readonly #deps: NodeTlsDeps;
  readonly #closed = sharedAbortController();
  readonly #listeners = new Set<() => void>();
  readonly #failedHandshakes: Counter;
  #files: CertificateFiles;
  /** The files that the log has complained about. */
  #refused = "";
  #remindedMs = Number.NEGATIVE_INFINITY;

  private constructor(options: TlsOptions, deps: NodeTlsDeps, files: CertificateFiles) {
    this.#options = options;
    this.#deps = deps;
    this.#files = files;
    this.#failedHandshakes = deps.metrics.counter(
      "gitaly_tls_failed_handshakes_total",
      "Failed TLS handshakes, for example because the client lacks a certificate or does not trust the node's.",
    );
    deps.metrics.gauge("gitaly_tls_certificate_end_seconds", "Expiry of the node's certificate, in Unix seconds.", [], (gauge) => {
      const { cert } = this.#files;
      if (cert !== undefined) gauge.set(certificateEnd(cert, 0).endsMs / 1000);
    });
  }

  /** Errors: `bad_config` if a file cannot be read or used. */
  static async open(options: TlsOptions, deps: NodeTlsDeps): Promise<NodeTls> {
    const files = await loadCertificateFiles(options);
    const tls = new NodeTls(options, deps, files);
    if (Object.values(files).some((text) => text !== undefined)) void tls.#watch();
    return tls;
  }

  /** The options for calls to other nodes, over gRPC or HTTP. */
  readonly forCalls = (): ClientTls => {
    const { cert, key, ca } = this.#files;
    return {
      ...(ca === undefined ? {} : { ca }),
      ...(cert === undefined || key === undefined ? {} : { cert, key }),
    };
  };

  /** What a listener shows its clients. With `asksClients`, it also contains the authorities of the clients, if there are any. */
  forListener(asksClients: boolean): SecureContextOptions {
    const { cert, key, clientCa } = this.#files;
    const { minVersion } = this.#options;
    return { cert, key, minVersion, ...(asksClients && clientCa !== undefined ? { ca: clientCa } : {}) };
  }

  /** Whether clients of gRPC need a certificate. */
  get asksClients(): boolean {
    return this.#options.clientCaPath !== undefined;
  }

  /** Notes that a client and a listener of the node did not agree on a connection. */
  handshakeFailed(error: Error, address: string | undefined): void {
    this.#failedHandshakes.add();
    this.#deps.logger.debug("a client did not finish its TLS handshake", { error, "peer.address": address });
  }

  /** Calls `listener` each time after a file has changed. */
  onChange(listener: () => void): void {
    this.#listeners.add(listener);
  }

  [Symbol.dispose](): void {
    this.#closed.abort();
  }

  async #watch(): Promise<void> {
    const { clock, logger } = this.#deps;
    const { signal } = this.#closed;
    while (!signal.aborted) {
      this.#remind();
      await clock.sleep(lookAgainMs, signal).catch(() => {});
      if (signal.aborted) return;
      await this.#look().catch((error: unknown) => {
        const refused = CodedError.is(error) ? JSON.stringify(error.fields) : String(error);
        if (refused !== this.#refused) logger.error("the new TLS files cannot be used; the old ones stay in use", { error });
        this.#refused = refused;
      });
    }
  }

  async #look(): Promise<void> {
    const files = await readCertificateFiles(this.#options);
    const names = (Object.keys(files) as (keyof CertificateFiles)[]).filter((name) => files[name] !== this.#files[name]);
    if (names.length > 0) {
      checkCertificateFiles(files, this.#options);
      this.#files = files;
      this.#remindedMs = Number.NEGATIVE_INFINITY;
      for (const listener of this.#listeners) listener();
      const { cert } = files;
      const end = cert === undefined ? {} : { certificate: certificateEnd(cert, this.#deps.clock.now()).text };
      this.#deps.logger.info("reloaded the TLS files", { changed: names, ...end });
    }
    this.#refused = "";
  }

  /** Says once a day that the certificate ends soon. */
  #remind(): void {
    const { clock, logger } = this.#deps;
    const { cert } = this.#files;
    if (cert === undefined || clock.monotonic() - this.#remindedMs < remindMs) return;
    this.#remindedMs = clock.monotonic();
    const { soon, text } = certificateEnd(cert, clock.now());
    if (soon) logger.warn("the node needs a new certificate", { certificate: text, path: this.#options.certificatePath });
  }
}
