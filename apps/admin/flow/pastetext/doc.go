// Package pastetext analyses a text that an editor has pasted into an empty content item. It finds
// the text's list of events or its table, its dates, and whether it announces an outage or a
// warning. The results are only proposals for the editor, and no word is lost or invented.
//
// The rules are heuristics, mostly for the Polish of official notices. Package timescan finds the
// days and hours; each of its matches consists of parts, and has a lead, the words that introduce
// it, such as "od dnia". The matter of a text is what it announces, such as a meeting or a closure.
//
// The caller limits the text's size with package textlimit. The work is linear in that size.
//
// # Files
//
//   - proposal.go decides what a text becomes, and firstline.go cuts off its first line on request.
//   - sentences.go finds where sentences end.
//   - times*.go find the dates of a text and decide which of them may end its showing.
//   - lists*.go find a programme, a table or opening hours.
//   - mail*.go, socialpost.go, postingdate.go, dateline.go and emoji.go remove headers, greetings
//     and the like.
//   - kind.go recognises an outage or a warning.
package pastetext
