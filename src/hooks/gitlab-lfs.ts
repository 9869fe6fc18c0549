import { abortable, type Clock, CodedError, startDeadline } from "../base/index.ts";
import type { HttpDownload, StartDownload } from "../policy/auth/index.ts";
import { type GitlabOptions, gitlabRequest, withSecondSecret } from "./gitlab-client.ts";

export interface GitlabLfsDeps {
  readonly get: StartDownload;
  readonly clock: Clock;
}

/** An LFS object that is being downloaded from GitLab. */
interface GitlabLfsObject {
  /** Undefined if GitLab does not report it. */
  readonly sizeBytes: number | undefined;
  readonly content: AsyncIterable<Uint8Array>;
}

/** Reads the LFS objects that GitLab stores for its projects. */
export class GitlabLfs {
  readonly #options: GitlabOptions;
  readonly #deps: GitlabLfsDeps;

  constructor(options: GitlabOptions, deps: GitlabLfsDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /**
   * Undefined if the project has no such object. The connection closes when the content was read or `signal` aborts. Errors:
   * `store_unavailable`, the signal's reason.
   */
  async open(glRepository: string, sha256: string, signal: AbortSignal): Promise<GitlabLfsObject | undefined> {
    const query = new URLSearchParams({ oid: sha256, gl_repository: glRepository });
    return await this.#download(`/lfs?${query}`, this.#options, signal);
  }

  async #download(path: string, options: GitlabOptions, signal: AbortSignal): Promise<GitlabLfsObject | undefined> {
    const { url, headers, route } = gitlabRequest(options, path, this.#deps.clock.now());
    const download = this.#deps.get(url, headers, signal, route);
    const { status, sizeBytes, body } = await this.#withIdleTimeout(download.response, download, signal);
    if (status === 200) return { sizeBytes, content: this.#read(body[Symbol.asyncIterator](), download, signal) };
    download.close();
    if (status === 404) return undefined;
    const second = withSecondSecret(options);
    if (status === 401 && second) return await this.#download(path, second, signal);
    throw new CodedError("store_unavailable", "GitLab refused to send an LFS object; check gitlab.secret_file and GitLab's log", {
      status,
    });
  }

  async *#read(body: AsyncIterator<Uint8Array>, download: HttpDownload, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    try {
      for (;;) {
        const { done, value } = await this.#withIdleTimeout(body.next(), download, signal);
        if (done) return;
        yield value;
      }
    } finally {
      download.close();
    }
  }

  /** A download may take any time, as long as GitLab keeps sending. */
  async #withIdleTimeout<T>(next: Promise<T>, download: HttpDownload, signal: AbortSignal): Promise<T> {
    using deadline = startDeadline(this.#deps.clock, this.#options.readTimeoutMs, signal);
    try {
      return await abortable(next, deadline.signal);
    } catch (cause) {
      download.close();
      signal.throwIfAborted();
      throw new CodedError("store_unavailable", "GitLab did not send an LFS object; check that gitlab.url responds", {}, { cause });
    }
  }
}
