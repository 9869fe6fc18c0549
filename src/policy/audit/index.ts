export { type AuditEvent, type AuditedRef, type AuditLog, FileAuditLog } from "./audit-log.ts";
