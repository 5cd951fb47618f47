// Package vault keeps the keys of contact data and of the mail password. Each encrypted value has
// a key of its own, in a file outside the log. Destroying that file makes every copy of the value
// unreadable: in the log, in snapshots and in backups.
//
// The vault does not know which keys are needed. Its member tells it (Vault.Review).
package vault
