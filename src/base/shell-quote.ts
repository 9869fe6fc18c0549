/** Quotes `text` as one shell word. Replaces control characters, because users copy the result from their terminal. */
export function shellQuote(text: string): string {
  const printable = text.replace(/\p{C}/gu, "?");
  return /^[\w.,:@%+/][\w.,:@%+/-]*$/.test(printable) ? printable : `'${printable.replaceAll("'", `'\\''`)}'`;
}
