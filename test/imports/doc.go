// Package imports contains only tests, which keep each package in its group and enforce the import rules.
// The rules are in rules_test.go.
package imports
