// Package upgrade runs the member of an earlier release and today's in one office. "make
// test-upgrade" builds both and runs the tests, which take minutes because the programs are
// unchanged: an office gets its voters after two minutes, and a member writes a snapshot after two
// to four.
package upgrade
