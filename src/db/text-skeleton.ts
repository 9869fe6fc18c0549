const quotedOrComment = /"[^"]*"|\b[eE](?:'[^'\\]*(?:\\[\s\S][^'\\]*)*'(?:\s+(?='))?)+|(?:'[^']*')+|--[^\n\r]*|\/\*[\s\S]*?\*\//g;
/** Quotes inside nested comments and dollar quotes would be misread. */
const unsupported = /\/\*|\$(?!\d)/;
const numbers = /(?<![\w$"])\$?\d+(?:\.\d+)?(?![\w"])/g;
const constant = String.raw`(?:-?1|''|NULL|DEFAULT|true|false)(?:::\w+)?`;
const constants = new RegExp(String.raw`(?<![\w$"])(?:${constant}\s*,\s*)+${constant}(?![\w$"])`, "gi");
const repeatedRows = /(\([^()]*(?:\([^()]*\)[^()]*)*\))(?:\s*,\s*\1)+/g;

/**
 * Shortens an SQL text to one with the same statements and function calls, by dropping constants and repeated rows. This makes a bulk INSERT
 * short enough to parse. Undefined if the text has a form that this does not follow.
 */
export function skeletonOf(text: string): string | undefined {
  try {
    const withoutStrings = text.replace(quotedOrComment, shortened);
    if (unsupported.test(withoutStrings)) return undefined;
    return withoutStrings.replace(numbers, "1").replace(constants, "''").replace(repeatedRows, "$1");
  } catch (error) {
    // The regular expression ran out of stack.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

function shortened(token: string): string {
  if (token.startsWith('"') || (token.startsWith("/*") && token.includes("/*", 2))) return token;
  return /^[-/]/.test(token) ? " " : "''";
}
