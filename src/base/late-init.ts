import { type Code, CodedError } from "./errors.ts";
import { abortable } from "./signals.ts";

/** A node component that becomes available only some time after startup. Early callers get a retryable error. */
export class LateInit<T> {
  readonly #error: { readonly code: Code; readonly message: string };
  readonly #promise: Promise<T>;
  #resolve: (value: T) => void = () => {};
  #value: T | undefined;
  #reason: string;

  constructor(error: { readonly code: Code; readonly message: string } = { code: "node_unavailable", message: "the node is starting" }) {
    this.#error = error;
    this.#reason = error.message;
    this.#promise = new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  /** Human-readable reason why the value is not set yet. */
  get reason(): string {
    return this.#reason;
  }

  setReason(reason: string): void {
    this.#reason = reason;
  }

  set(value: T): void {
    this.#value = value;
    this.#resolve(value);
  }

  /** Throws the error passed to the constructor if the value is not set yet. */
  get value(): T {
    if (this.#value === undefined) {
      throw new CodedError(this.#error.code, this.#error.message, { reason: this.#reason }, { retryAfterMs: 1000 });
    }
    return this.#value;
  }

  get ifSet(): T | undefined {
    return this.#value;
  }

  /** Resolves with the value once it is set. */
  wait(signal: AbortSignal): Promise<T> {
    return abortable(this.#promise, signal);
  }
}
