// Package upgrade upgrades offices of real members from an earlier release. An office of any release
// is upgraded all at once. An office of the previous release is also upgraded one computer at a
// time, and goes back.
//
// "make test-upgrade" builds both programs and runs the tests, which take minutes because the
// programs are unchanged: an office gets its voters after two minutes, and a member writes a
// snapshot after two to four.
package upgrade
