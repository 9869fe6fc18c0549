export { reservePort as freeUdpTcpPort } from "./reserved-port.ts";
