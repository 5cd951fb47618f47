// Package order is the single place that decides which ticket is called next. The queue uses it
// for each call, and the forecast for each simulated call.
//
// A Candidate is a waiting ticket. A Shift is the caller: a desk, its clerk and the services they
// offer. Both are plain values that need no lookups, and Choose does not allocate, because a
// forecast calls it thousands of times. Moments are milliseconds since 1970 and durations are
// milliseconds.
//
//	choice := order.Choose(waiting, &shift, &rules, now)
//	if choice.Index >= 0 {
//		next, why := waiting[choice.Index], choice.Rail
//	}
//
// The rails (see Rail) are tried in order. If none applies, the highest score wins: weight times
// waiting time. From feature level 9 (Rules.Crowd) priority tickets go first, with an ordinary one after
// each run, and Calls plays that rule forward to tell who is ahead. Ties are broken by reference time,
// then by number.
package order
