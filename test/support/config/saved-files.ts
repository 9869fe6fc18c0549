const crlf = (text: string) => text.replaceAll("\n", "\r\n");

/** The ways in which editors and shells save a text. */
export const savedForms: Readonly<Record<string, (text: string) => Buffer>> = {
  "CRLF and a BOM": (text) => Buffer.from(`\uFEFF${crlf(text)}`),
  "trailing blanks": (text) => Buffer.from(`${text.replaceAll("\n", " \t\n")}\n`),
  "UTF-16LE": (text) => Buffer.from(`\uFEFF${crlf(text)}`, "utf16le"),
  "UTF-16BE": (text) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16(),
};
