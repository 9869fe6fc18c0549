import { TempRepo } from "../git/temp-repo.ts";

const pointer = (digit: string, size: number) =>
  `version https://git-lfs.github.com/spec/v1\noid sha256:${digit.repeat(64)}\nsize ${size}\n`;

/** A repository with two pointers of git-lfs, the second one only in the last commit, and files that resemble them. */
export async function createLfsRepo(): Promise<{ readonly work: TempRepo; readonly pointers: readonly object[] }> {
  const work = await TempRepo.create();
  await work.commit("one.bin", pointer("a", 123));
  await work.commit("no-size.bin", pointer("b", 5).replace(/size.*/, ""));
  await work.commit("long.bin", pointer("c", 5) + "x".repeat(100));
  await work.commit("two.bin", pointer("d", 4_000_000_000));
  const of = async (name: string, digit: string, fileSize: number) => {
    const data = Buffer.from(pointer(digit, fileSize));
    const oid = await work.git("rev-parse", `main:${name}`);
    return { oid, size: String(data.length), data, fileOid: Buffer.from(digit.repeat(64)), fileSize: String(fileSize) };
  };
  return { work, pointers: [await of("one.bin", "a", 123), await of("two.bin", "d", 4_000_000_000)] };
}
