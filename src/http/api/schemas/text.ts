import * as z from "zod";
import { type ByteString, toByteString } from "../../../base/index.ts";
import { decodeText } from "../../../operations/read/index.ts";

/** A text field, plus its bytes in base64 if they are not that text in UTF-8. */
type TextField<N extends string> = { readonly [K in N]: string } & { readonly [K in `${N}_base64`]?: string };

/** Formats a text field for a response. `decode` detects the encoding by default. */
export function formatText<N extends string>(name: N, bytes: ByteString, decode: (bytes: ByteString) => string = decodeText): TextField<N> {
  const text = decode(bytes);
  const base64 = toByteString(text) === bytes ? {} : { [`${name}_base64`]: Buffer.from(bytes, "latin1").toString("base64") };
  return { [name]: text, ...base64 } as TextField<N>;
}

/** The schema of a field that `formatText` returns. */
export function textSchema<N extends string>(
  name: N,
  description: string,
): { readonly [K in N]: z.ZodString } & { readonly [K in `${N}_base64`]: z.ZodOptional<z.ZodString> } {
  return {
    [name]: z.string().describe(description),
    [`${name}_base64`]: z.string().optional().describe(`The bytes of \`${name}\`, if they are not valid UTF-8.`),
  } as ReturnType<typeof textSchema<N>>;
}

/** A request may send base64 bytes instead of the text. */
type TextInput<N extends string> = { readonly [K in N | `${N}_base64`]: z.ZodOptional<z.ZodString> };

/** The schema of a text field in a request. */
export function textInputSchema<N extends string>(name: N, description: string, maxLength: number): TextInput<N> {
  const maxEncodedLength = Math.min(Math.ceil(maxLength / 3) * 4, Number.MAX_SAFE_INTEGER);
  const base64 = z
    .string()
    .max(maxEncodedLength)
    .regex(/^[A-Za-z0-9+/]*={0,2}$/, "this is not base64");
  return {
    [name]: z.string().max(maxLength).optional().describe(description),
    [`${name}_base64`]: base64.optional().describe(`The same in base64, in place of \`${name}\`.`),
  } as TextInput<N>;
}

/**
 * Makes the text and base64 forms of each field mutually exclusive. `required` fields need one of them; `optional` ones may have neither.
 */
export function textOrBase64<T extends z.ZodObject>(schema: T, required: readonly string[], optional: readonly string[] = []): T {
  const both = (name: string) => ({ required: [name, `${name}_base64`] });
  const rules = [
    ...required.map((name) => ({ oneOf: [{ required: [name] }, { required: [`${name}_base64`] }] })),
    ...optional.map((name) => ({ not: both(name) })),
  ];
  return schema
    .superRefine((value, context) => {
      for (const name of [...required, ...optional]) {
        const forms = [name, `${name}_base64`].filter((key) => (value as Record<string, unknown>)[key] !== undefined).length;
        if (forms === 1 || (forms === 0 && optional.includes(name))) continue;
        const message = forms === 0 ? "is required" : `give either this or ${name}_base64`;
        context.addIssue({ code: "custom", path: [name], message });
      }
    })
    .meta({ allOf: rules });
}

/** The bytes of a text field in a request. Undefined if it is absent. */
export function textInputBytes<N extends string>(
  body: { readonly [K in N | `${N}_base64`]?: string | undefined },
  name: N,
): ByteString | undefined {
  const encoded = body[`${name}_base64`];
  if (encoded !== undefined) return Buffer.from(encoded, "base64").toString("latin1");
  const text: string | undefined = body[name];
  return text === undefined ? undefined : toByteString(text);
}
