// Package chaos runs an office of real processes on a private network and injects the faults it
// must tolerate: killed and paused processes, cut, slow and lossy links, full and frozen disks,
// changed clocks and addresses, and corrupted, inaccessible and rolled-back files. Meanwhile
// clients issue, call and serve tickets. Afterwards their history must be linearizable (package
// history), and all members must have the same state.
//
// Faults are derived from a seed and printed, so they can be repeated, though not their timing.
// "make chaos TIME=30m" does a long run; the tests include a short one.
package chaos
