import type { SecureContextOptions } from "node:tls";
import type { Counter, Metrics } from "../observability/index.ts";
import { PeriodicTask, type TaskDeps } from "../tasks/index.ts";
import { certificateExpiry } from "./certificate-expiry.ts";
import {
  type CertificateFiles,
  checkCertificateFiles,
  loadCertificateFiles,
  readCertificateFiles,
  type TlsOptions,
} from "./certificate-files.ts";
import type { ClientTls } from "./client-tls.ts";

interface NodeTlsDeps extends TaskDeps {
  readonly metrics: Metrics;
}

/** How often the files are polled for changes. They are small, and not every file system supports change notifications. */
const pollIntervalMs = 1000;
/** How often the expiry warning is repeated. */
const expiryWarningIntervalMs = 24 * 3_600_000;
const failureLog = { level: "error", message: "the new TLS files cannot be used; the old ones stay in use" } as const;

/** A node's certificates, for its listeners and for its calls to other nodes. Reloads the files when they change. */
export class NodeTls {
  /** Reloads the files. Undefined if there are none. */
  readonly task: PeriodicTask | undefined;
  readonly #options: TlsOptions;
  readonly #deps: NodeTlsDeps;
  readonly #listeners = new Set<() => void>();
  readonly #failedHandshakes: Counter;
  #files: CertificateFiles;
  #expiryCheckedAtMs = Number.NEGATIVE_INFINITY;

  private constructor(options: TlsOptions, deps: NodeTlsDeps, files: CertificateFiles) {
    this.#options = options;
    this.#deps = deps;
    this.#files = files;
    const work = () => this.#reloadIfChanged().finally(() => this.#warnIfExpiring());
    const hasFiles = Object.values(files).some((text) => text !== undefined);
    this.task = hasFiles ? new PeriodicTask({ name: "tls_reload", intervalMs: pollIntervalMs, work, failureLog }, deps) : undefined;
    this.#failedHandshakes = deps.metrics.counter(
      "gitaly_tls_failed_handshakes_total",
      "Failed TLS handshakes, for example because the client lacks a certificate or does not trust the node's.",
    );
    deps.metrics.gauge("gitaly_tls_certificate_end_seconds", "Expiry of the node's certificate, in Unix seconds.", [], (gauge) => {
      const { cert } = this.#files;
      if (cert !== undefined) gauge.set(certificateExpiry(cert, 0).expiresAtMs / 1000);
    });
  }

  /** Errors: `bad_config` if a file cannot be read or used. */
  static async open(options: TlsOptions, deps: NodeTlsDeps): Promise<NodeTls> {
    const tls = new NodeTls(options, deps, await loadCertificateFiles(options));
    tls.#warnIfExpiring();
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

  /** The TLS context options of a listener. With `requiresClientCert`, they include the client CAs, if any. */
  forListener(requiresClientCert: boolean): SecureContextOptions {
    const { cert, key, clientCa } = this.#files;
    const { minVersion } = this.#options;
    return { cert, key, minVersion, ...(requiresClientCert && clientCa !== undefined ? { ca: clientCa } : {}) };
  }

  /** Whether gRPC clients need a certificate. */
  get requiresClientCert(): boolean {
    return this.#options.clientCaPath !== undefined;
  }

  /** The client CAs in use, in PEM. */
  get clientCa(): string | undefined {
    return this.#files.clientCa;
  }

  /** Counts a failed TLS handshake on one of the node's listeners. */
  countFailedHandshake(): void {
    this.#failedHandshakes.add();
  }

  logHandshakeError(error: Error, address: string | undefined): void {
    this.#deps.logger.debug("a client did not finish its TLS handshake", { error, "peer.address": address });
  }

  /** Calls `listener` each time after a file has changed. */
  onChange(listener: () => void): void {
    this.#listeners.add(listener);
  }

  async #reloadIfChanged(): Promise<void> {
    const files = await readCertificateFiles(this.#options);
    const names = (Object.keys(files) as (keyof CertificateFiles)[]).filter((name) => files[name] !== this.#files[name]);
    if (names.length > 0) {
      checkCertificateFiles(files, this.#options);
      this.#files = files;
      this.#expiryCheckedAtMs = Number.NEGATIVE_INFINITY;
      for (const listener of this.#listeners) listener();
      const { cert } = files;
      const expiry = cert === undefined ? {} : { certificate: certificateExpiry(cert, this.#deps.clock.now()).text };
      this.#deps.logger.info("reloaded the TLS files", { changed: names, ...expiry });
    }
  }

  /** Warns once a day if the certificate expires soon. */
  #warnIfExpiring(): void {
    const { clock, logger } = this.#deps;
    const { cert } = this.#files;
    if (cert === undefined || clock.monotonic() - this.#expiryCheckedAtMs < expiryWarningIntervalMs) return;
    this.#expiryCheckedAtMs = clock.monotonic();
    const { expiresSoon, text } = certificateExpiry(cert, clock.now());
    if (expiresSoon) logger.warn("the node needs a new certificate", { certificate: text, path: this.#options.certificatePath });
  }
}
