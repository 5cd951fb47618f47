// Package imports contains only a test, which enforces the import rules in docs/developers/architecture.md.
package imports
