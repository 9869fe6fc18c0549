import { abortable, CodedError, sharedAbortController } from "../../base/index.ts";

/** The same stream, whose `next()` rejects when `signal` aborts. */
export function untilAborted<T>(source: AsyncIterable<T>, signal: AbortSignal): AsyncIterable<T> {
  return {
    [Symbol.asyncIterator]: (): AsyncIterator<T> => {
      const iterator = source[Symbol.asyncIterator]();
      return {
        next: () => abortable(iterator.next(), signal),
        return: async () => {
          // Not awaited: a source that waits for its peer returns only after the peer has sent something.
          iterator.return?.()?.catch(() => {});
          return { done: true, value: undefined };
        },
      };
    },
  };
}

/**
 * A stream whose consumer can stop at any time. `return()` aborts the signal that `make` got, even while a `next()` is pending, and
 * resolves when the generator has cleaned up. A plain generator would first wait for its next value.
 */
export function abortOnReturn<T>(signal: AbortSignal, make: (signal: AbortSignal) => AsyncGenerator<T, void, undefined>): AsyncIterable<T> {
  return {
    [Symbol.asyncIterator]: (): AsyncIterator<T> => {
      const controller = sharedAbortController(signal);
      const onAbort = () => controller.abort(signal.reason);
      if (signal.aborted) onAbort();
      else signal.addEventListener("abort", onAbort, { once: true });
      const generator = make(controller.signal);
      const unlink = () => signal.removeEventListener("abort", onAbort);
      const next = async (): Promise<IteratorResult<T>> => {
        try {
          const result = await generator.next();
          if (result.done) unlink();
          return result;
        } catch (error) {
          unlink();
          throw error;
        }
      };
      return {
        next,
        return: async () => {
          controller.abort(new CodedError("cancelled", "the reader stopped reading"));
          unlink();
          await generator.return().catch(() => {});
          return { done: true, value: undefined };
        },
      };
    },
  };
}
