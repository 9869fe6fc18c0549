import * as z from "zod";

/** Text from another service for the pushing user, truncated. */
export const messageText = z.string().transform((text) => text.slice(0, 10_000));
