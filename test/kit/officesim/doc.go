// Package officesim is a discrete-event simulation of random offices under the real rules:
// arrivals, calls, no-shows and visit durations. Only this package knows an office's true
// parameters, so forecasts can be scored against the outcome:
//
//	o := officesim.NewOffice(seed, setting)
//	for range 5 {
//		o.Day(1, officesim.Hooks{Issued: ..., Called: ..., Ended: ...})
//	}
//
// The same seed and setting give the same days.
package officesim
