// Package audittrail maintains the audit trail: for every change to the office, who made it, where and
// when, and the old and new values.
//
// Changes to a ticket are recorded in its own moves. For everything else, the table in rules.go
// lists the values that each command can change. The office reads them before and after the
// command, and each difference becomes an entry. Commands that need no entry state why.
//
// A business day's entries are stored in the queue's state and sealed into the day's file with its
// tickets. A search covers both entries and tickets, and is itself recorded.
//
// compare.go makes the entries of a command, and add.go appends them to the day. The files
// facts_*.go read the audited values, one file for each topic. search.go, kind.go and changes.go
// select entries. record.go and contacts.go have the commands that record a view or an export.
package audittrail
