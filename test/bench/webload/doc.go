// Package webload holds the benchmarks of the public pages, whose figures are in ../README.md.
// The pages are served by a process of their own, so that its memory and processor time can be told
// from those of the member and the visitors.
package webload
