// Package chaos runs an office of real processes on a private network and injects the faults it
// must tolerate: killed and paused processes, cut, slow and lossy links, full and frozen disks,
// changed clocks and addresses, and corrupted, inaccessible and rolled-back files. Meanwhile
// clients issue, call and serve tickets. Afterwards their history must be linearizable (package
// history), and all members must have the same state.
//
// A run consists of histories. A history is one business day, which is checked on its own, and
// consists of steps. A step injects up to three faults at once, reverts them, and waits until the
// office answers again.
//
// Faults are derived from a seed and printed, so they can be repeated, though not their timing.
// "make long-run NAME=chaos ARGS='-time 30m'" does a long run; the tests include a short one.
//
// # Files
//
//   - run_linux.go drives a run, on the hosts that site_linux.go and machine_linux.go set up.
//   - fault_steps.go draws the faults, and the other fault_*.go files inject them.
//   - load_*.go sends the clients' commands, and settle_linux.go brings the office to rest for the
//     checks.
//   - soak_linux.go measures resource usage under a long load without faults.
//   - totals.go, outage.go and report.go collect and format the statistics.
package chaos
