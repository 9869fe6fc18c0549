export { type AuditEvent, type AuditLog, FileAuditLog } from "./audit-log.ts";
