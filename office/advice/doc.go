// Package advice says what would shorten the waits now: opening a desk, or one department helping another.
//
//	advisor = advisor.Choose(advice.Options(&state, at), at)
//	advisor = advisor.WithTrial(advice.ReadTrial(&state, at)(advisor.Advice.Move)) // the second call is the work
//
// A rule of thumb chooses the advice. When two people wait for each open desk of a department, it opens another of
// its own desks. If there is none to open, a department that is marked as able to help does so, from one person for
// each desk. The forecast's simulator only says how many minutes that would save. Advice is no part of the log, and
// names desks and departments, never people.
package advice
