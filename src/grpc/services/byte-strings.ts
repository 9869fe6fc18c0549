import { type ByteString, mapInSlices, toByteString } from "../../base/index.ts";

/** The items of a repeated field as bytes. There can be 200,000, so this works in slices. Errors: those of `check`, which sees each. */
export function byteStrings(items: readonly (string | Buffer)[], check?: (item: ByteString) => void): Promise<ByteString[]> {
  return mapInSlices(items, (item) => {
    const bytes = typeof item === "string" ? toByteString(item) : item.toString("latin1");
    check?.(bytes);
    return bytes;
  });
}
