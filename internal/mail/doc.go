// Package mail writes the office's mail to residents (Letter) and hands it to the office's SMTP
// server (Connect). Nothing is sent without TLS. docs/it/mail.md describes it for users.
package mail
