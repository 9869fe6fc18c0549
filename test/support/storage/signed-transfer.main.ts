// Uploads by a signed URL to the store in GITALY_OBJECT_STORAGE_URL, copies the object and downloads the copy by a signed URL. It is a
// program, because Node reads NODE_EXTRA_CA_CERTS only at startup.
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
await using store = await openObjectStore(process.env["GITALY_OBJECT_STORAGE_URL"] ?? "", deps);
const { direct } = store;
if (!direct) throw new Error("the store signs no URLs");
const upload = await direct.signUpload("uploads/a%2fb", { sizeBytes: 5 }, 60_000);
await fetch(upload.url, { method: "PUT", headers: upload.headers, body: "hello" });
await direct.copy("uploads/a%2fb", "copy", 5, neverAborted);
const { url } = await direct.signDownload("copy", 60_000);
process.stdout.write(JSON.stringify({ url, content: await (await fetch(url)).text() }));
