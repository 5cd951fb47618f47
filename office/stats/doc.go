// Package stats computes statistics: ticket counts, waiting and serving times, overtaking, the
// accuracy of estimates and desk activity.
//
// Each business day is reduced to a Summary of a few kilobytes, with one row of numbers per visit.
// A Fold accumulates summaries, for one day or ten years, and answers a Query with a Report:
//
//	fold := stats.NewFold(stats.Query{From: "2026-11-01", To: "2026-11-30", By: stats.ByService})
//	for _, day := range days {
//		sum := stats.Summarize(day, zone, 0)
//		fold.Add(&sum)
//	}
//	report := fold.Report()
//
// A summary is derived deterministically from its day and may be discarded at any time. A fold
// retains every duration, so percentiles are over individual visits, not averages. Durations are
// truncated to whole seconds.
//
// docs/handbook/en/statistics.md defines each figure.
//
// # Files
//
//   - summary.go defines the Summary, and encode.go stores it.
//   - builder.go makes a summary. stay.go splits each ticket into its stays with one service, from
//     which visits.go, overtaking.go and presence.go take their rows. at_home.go and untimed.go find
//     the time that must not count.
//   - query.go, fold.go and report.go turn summaries into a report, and tally.go adds up one row.
//     until.go cuts a day short.
//   - appointments.go, estimate.go, fairness.go, queue_length.go, support_requests.go and week.go each
//     compute one part of a report. durations.go computes percentiles.
//   - course.go exports the stays for the simulations.
package stats
