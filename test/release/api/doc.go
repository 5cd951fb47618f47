// Package api guards the Go API that docs/developers/api.md promises. It lists the API as lines of text, one
// fact each, and its test fails when a line of the last release is no longer true.
//
// The list is text because the alternative, the export data that golang.org/x/exp/apidiff compares,
// belongs to one version of Go and cannot be read in a diff.
package api
