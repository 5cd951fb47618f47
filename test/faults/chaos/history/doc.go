// Package history records clients' commands and answers, and checks with porcupine that the
// history is linearizable.
//
// A Recorder collects operations with their start and end times. Check partitions them by room (a
// department with its own numbers, tickets and desks) and checks each against a small model of the
// rules. An unanswered operation may have taken effect at any time after it started, or not at
// all.
package history
