import { jane } from "../support/grpc/operation-user.ts";
import { type Figure, pairwise, timed } from "./figures.ts";
import { ManyFiles } from "./many-files.ts";

/** A commit of 100 new files of 2 KiB by one call of gRPC, and by a shallow clone with stock git. */
export async function* benchCommits(options: { directories: number; rounds: number }): AsyncGenerator<Figure> {
  await using scene = await ManyFiles.start(options.directories);
  const { repository, client } = scene;
  let made = 0;
  const byCall = async () => {
    const files = scene.newFiles(`new${made++}`);
    const requests = async function* () {
      yield { header: { repository, user: jane, branchName: Buffer.from("main"), commitMessage: Buffer.from("More") } };
      for (const { path, content } of files) {
        yield { action: { header: { action: "CREATE", filePath: Buffer.from(path) } as const } };
        yield { action: { content: Buffer.from(content) } };
      }
    };
    return await timed(() => client.operation.userCommitFiles(requests()));
  };
  const byClone = () => scene.commitByClone(scene.newFiles(`new${made++}`));
  for (let i = 0; i < options.rounds; i++) await byCall();
  const measured = await pairwise(options.rounds, byCall, byClone);
  yield { name: "commit of 100 files", unit: "ms", peerName: "shallow clone, commit, push", aim: "<= 50 ms, ratio <= 0.1", ...measured };
}
