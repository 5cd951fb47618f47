// Package days tests that a plan without entries has the days that release 0.3.2201 gave it, which was the last
// without the calendar's entries. That release computed testdata/digests.txt. To make it again, run here:
//
//	old=$(mktemp -d) && git -C ../../.. archive 08358cb87 | tar -x -C $old
//	mkdir $old/days && cp plans_test.go testdata/record_test.go $old/days
//	go -C $old test ./days && cp $old/days/digests.txt testdata
//
// It also writes $old/days/days.txt, which has the text behind each digest.
package days
