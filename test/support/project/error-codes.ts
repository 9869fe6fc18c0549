import ts from "typescript";

/** The members of the union `Code` in the text of `src/base/errors.ts`, each with the comment above it ("" without one). */
export function errorCodes(source: string): { code: string; meaning: string }[] {
  const file = ts.createSourceFile("errors.ts", source, ts.ScriptTarget.Latest, true);
  const union = file.statements.find((statement) => ts.isTypeAliasDeclaration(statement) && statement.name.text === "Code");
  if (!union || !ts.isTypeAliasDeclaration(union) || !ts.isUnionTypeNode(union.type)) throw new Error("no union type Code");
  const { types, pos } = union.type;
  return types.map((member, i) => {
    if (!ts.isLiteralTypeNode(member) || !ts.isStringLiteral(member.literal)) throw new Error(`not a text: ${member.getText()}`);
    // The comment stands before the "|", which belongs to the union and not to its member.
    const between = source.slice(types[i - 1]?.end ?? pos, member.getStart());
    return { code: member.literal.text, meaning: /\/\*\* (.+?) \*\//s.exec(between)?.[1] ?? "" };
  });
}
