import type { ProgramOutput } from "../../../git/index.ts";
import type { ResponseOf } from "../../server/index.ts";
import { splitBytes } from "../chunked.ts";
import { programFailure } from "./program-failure.ts";

/** A response message of the SSH RPCs. Exactly one field is set. */
type ProgramMessage = ResponseOf<"SSHUploadPack">;

/** Converts a git process's output to messages. If it fails, its exit status is sent before the error. */
export async function* programMessages(
  program: string,
  outputs: () => Promise<AsyncIterable<ProgramOutput>>,
): AsyncGenerator<ProgramMessage> {
  try {
    for await (const { to, bytes } of await outputs()) {
      for (const piece of splitBytes(bytes)) yield { [to]: piece };
    }
  } catch (error) {
    const failure = programFailure(program, error);
    if (!failure) throw error;
    if (failure.stderr !== "") yield { stderr: Buffer.from(failure.stderr) };
    yield { exitStatus: { value: failure.exitStatus } };
    throw failure.error;
  }
}
