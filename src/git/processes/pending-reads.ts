/** Resolves once the event loop has read what flowing streams had to read at the time of the call. */
export async function afterPendingReads(): Promise<void> {
  // This tick may be past its poll phase. The next one polls every stream.
  for (let tick = 0; tick < 2; tick++) await new Promise((resolve) => setImmediate(resolve));
}
