// Package sim runs a whole office in virtual time. Members, rules, consensus, clients, TLS and
// data folders are real; only the network (memnet) and the clocks are simulated. In a
// testing/synctest bubble a day passes in minutes.
//
// A watcher reads each member's log over a link exempt from network faults. A ledger replays the
// entries and checks that all members have the same log and state, that windows show only states
// from the log and in order, and that every answer matches the log.
//
// The simulation also plays the staff. They found, change and rescue the office with the same calls
// that the windows make. An office that gave tickets before an action must give tickets after it
// (check_serving.go), and a rescue or restore may lose only the data that it warned the user about
// (check_incarnations.go). No confirmed appointment may be lost while a computer has it
// (check_appointments.go). The first check that fails is called the violation, and ends the run.
//
// [RunOrdinaryDays] plays only harmless events, such as wall switches and days off. There, every
// alarm is a violation, and so is a lost ticket, a late erasure or a morning without service.
//
// # Scripts and searches
//
// The regular tests play scripts, in which a fixed office meets a fixed fault or action. There is a
// script for each fault (fault_test.go), each action (action_test.go), and each bug that a search
// has found (regressions_test.go). Keys, Raft's timers and the order of goroutines still differ
// between runs, so a script must pass in any order.
//
// "make search-faults" and the long runs "simulation" and "false-alarms" search for bugs by
// drawing events at random. The draws depend on what the cluster did, so a seed fixes the office's
// settings, but does not repeat a run. A failure prints its journal and keeps the programs' logs,
// from which you can write a script.
//
// # Files
//
//   - run.go drives a run. site.go, computer.go, machine.go, window.go and founding.go set up the
//     office.
//   - fault.go injects faults, and action*.go and manager.go play the staff.
//   - check_*.go watches the members and checks their logs, states and answers.
//   - ordinary*.go plays working days on which nothing is damaged, and morning_powercut.go plays
//     days that begin with a power cut.
//   - totals.go collects the statistics.
package sim
