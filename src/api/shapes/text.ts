import { isUtf8 } from "node:buffer";
import { z } from "zod";
import { type ByteString, toByteString } from "../../base/index.ts";

/** A text for people. Its bytes stand beside it in base64 if they are not valid UTF-8. */
type ShownText<N extends string> = { readonly [K in N]: string } & { readonly [K in `${N}_base64`]?: string };

/** A field with a text, in the form of an answer. */
export function shownText<N extends string>(name: N, bytes: ByteString): ShownText<N> {
  const buffer = Buffer.from(bytes, "latin1");
  const text = { [name]: buffer.toString("utf8") };
  return (isUtf8(buffer) ? text : { ...text, [`${name}_base64`]: buffer.toString("base64") }) as ShownText<N>;
}

/** The schema of a field that `shownText` makes. */
export function textShape<N extends string>(
  name: N,
  meaning: string,
): { readonly [K in N]: z.ZodString } & { readonly [K in `${N}_base64`]: z.ZodOptional<z.ZodString> } {
  return {
    [name]: z.string().describe(meaning),
    [`${name}_base64`]: z.string().optional().describe(`The bytes of \`${name}\`, if they are not valid UTF-8.`),
  } as ReturnType<typeof textShape<N>>;
}

/** In a request, bytes in base64 can stand in place of the text. */
interface GivenText<N extends string> {
  readonly text: { readonly [K in N | `${N}_base64`]: z.ZodOptional<z.ZodString> };
}

/** The schema of a field with a text in a request. */
export function givenText<N extends string>(name: N, meaning: string, maxLength: number): GivenText<N>["text"] {
  const maxEncodedLength = Math.min(Math.ceil(maxLength / 3) * 4, Number.MAX_SAFE_INTEGER);
  const base64 = z
    .string()
    .max(maxEncodedLength)
    .regex(/^[A-Za-z0-9+/]*={0,2}$/, "this is not base64");
  return {
    [name]: z.string().max(maxLength).optional().describe(meaning),
    [`${name}_base64`]: base64.optional().describe(`The same in base64, in place of \`${name}\`.`),
  } as GivenText<N>["text"];
}

/** Lets a request have each of these texts in one form: `needed` ones always, the others if at all. */
export function oneForm<T extends z.ZodObject>(schema: T, needed: readonly string[], others: readonly string[] = []): T {
  const both = (name: string) => ({ required: [name, `${name}_base64`] });
  const rules = [
    ...needed.map((name) => ({ oneOf: [{ required: [name] }, { required: [`${name}_base64`] }] })),
    ...others.map((name) => ({ not: both(name) })),
  ];
  return schema
    .superRefine((value, context) => {
      for (const name of [...needed, ...others]) {
        const forms = [name, `${name}_base64`].filter((key) => (value as Record<string, unknown>)[key] !== undefined).length;
        if (forms === 1 || (forms === 0 && others.includes(name))) continue;
        const message = forms === 0 ? "is required" : `give either this or ${name}_base64`;
        context.addIssue({ code: "custom", path: [name], message });
      }
    })
    .meta({ allOf: rules });
}

/** The bytes of a text in a request. Undefined if it has none. */
export function givenBytes<N extends string>(
  body: { readonly [K in N | `${N}_base64`]?: string | undefined },
  name: N,
): ByteString | undefined {
  const encoded = body[`${name}_base64`];
  if (encoded !== undefined) return Buffer.from(encoded, "base64").toString("latin1");
  const text: string | undefined = body[name];
  return text === undefined ? undefined : toByteString(text);
}
