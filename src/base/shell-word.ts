/** Quotes `text` as one word for a shell, without control characters, because people copy it from their terminal. */
export function shellWord(text: string): string {
  const printable = text.replace(/\p{C}/gu, "?");
  return /^[\w.,:@%+/][\w.,:@%+/-]*$/.test(printable) ? printable : `'${printable.replaceAll("'", `'\\''`)}'`;
}
