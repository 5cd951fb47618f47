package feature

// AuditOfInterruptions makes the audit trail tell an interruption from any other pause.
const AuditOfInterruptions = 21
