// Package typing tests that no text which a field takes keeps one of its readers busy for long.
package typing
