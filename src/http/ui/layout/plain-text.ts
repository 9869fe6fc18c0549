/** Invisible and bidi control characters, except tabs, newlines and the joiners used in scripts and emoji. */
const deceptive = /(?![\t\n])[\p{Cc}\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/gu;
const anyDeceptive = new RegExp(deceptive.source, "u");

/** Escapes characters that could hide or reorder text from a repository: U+202E becomes `[U+202E]`. */
export function plainText(text: string): string {
  if (!anyDeceptive.test(text)) return text;
  return text.replace(deceptive, (character) => `[U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}]`);
}
