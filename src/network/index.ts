export { Acceptor, type ListenerAddress } from "./acceptor.ts";
export { certificateExpiry } from "./certificate-expiry.ts";
export { loadCertificateFiles, parseCertificates, type TlsOptions } from "./certificate-files.ts";
export { type ClientTls, secureContextOf } from "./client-tls.ts";
export { peekFirstBytes } from "./first-bytes.ts";
export { NodeTls } from "./node-tls.ts";
export { systemCas } from "./system-cas.ts";
export { YamuxSession } from "./yamux/yamux-session.ts";
export type { YamuxStream } from "./yamux/yamux-stream.ts";
