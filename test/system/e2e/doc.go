// Package e2e contains only tests. They run an office's programs as real processes, drive them by
// touch and keys, and check screens, printed tickets and sound.
package e2e
