// Package printing tracks the diary's print jobs, and lets the clerk choose this computer's
// printer. It does no I/O. It stores no personal data, so its state outlives a closed card and a
// locked window: a clerk can walk to the printer, come back, and read what has happened.
package printing

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/printjob"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// prefix begins the tags of this package's requests, and the IDs of its controls.
const prefix = session.TagPrefix + "paper/"

// OwnsTag reports whether an answer with this tag belongs to [Model.OnAnswer].
func OwnsTag(tag string) bool { return strings.HasPrefix(tag, prefix) }

// Subject is what is printed: a day's list, one contact's list, or a slip.
type Subject struct {
	Day   calendar.Date // of a list
	Scope string        // the diary's scope: whose appointments the list has

	FirstFound booking.ID // of one contact's list: its first appointment

	Booking booking.ID // of a slip
	At      queue.Moment
}

// IsSlip reports whether s is a resident's slip, and not a list.
func (s Subject) IsSlip() bool { return s.Booking != "" }

// Model holds the print jobs and the printer dialog. It may be copied, because its slices are
// replaced and never changed in place.
type Model struct {
	jobs   []job // oldest first
	dialog printerDialog
	serial int
}

// job is a print job that is under way, or whose result is still shown.
type job struct {
	tag        string
	subject    Subject
	lacksNames bool // a list whose surnames could not all be decrypted
	report     printjob.Report
	reportedAt queue.Moment
}

func (j job) isUnderWay() bool { return !j.report.Stage.IsFinal() }

// needsAttention reports whether a job gets a note of its own, and not merely the status line.
func (j job) needsAttention() bool {
	if j.report.Stage.IsSuccess() {
		return j.lacksNames
	}
	return j.report.Stage != printjob.Sending
}

func (m *Model) newTag() string {
	m.serial++
	return prefix + strconv.Itoa(m.serial)
}

// IsInProgress reports whether something is being printed already, so that a second press must not print it twice.
func (m Model) IsInProgress(subject Subject) bool {
	return slices.ContainsFunc(m.jobs, func(j job) bool { return j.subject == subject && j.isUnderWay() })
}

// Begin records a new job, and returns the tag for its request. It closes the dialog, and drops the
// jobs that have ended well or that the new job repeats. A stuck job stays, since it may still
// print.
func (m *Model) Begin(subject Subject, lacksNames bool) string {
	m.dialog = printerDialog{}
	m.drop(func(j job) bool {
		isRepeated := j.subject == subject && j.report.Stage != printjob.Stuck
		return isRepeated || !j.isUnderWay() && !j.needsAttention()
	})

	j := job{tag: m.newTag(), subject: subject, lacksNames: lacksNames}
	m.jobs = append(m.jobs, j)
	return j.tag
}

func (m *Model) drop(isOver func(job) bool) { m.jobs = slices.DeleteFunc(slices.Clone(m.jobs), isOver) }

func (m *Model) dismiss(tag string) {
	m.drop(func(j job) bool { return j.tag == tag })
}

// Leave is called when the clerk leaves the diary. It drops the jobs that have ended, since she has
// seen their results. A stuck job stays, since it may still print.
func (m *Model) Leave() {
	m.dialog = printerDialog{}
	m.drop(func(j job) bool { return !j.isUnderWay() && j.report.Stage != printjob.Stuck })
}

// OnAnswer handles the answer to one of this package's requests. After a choice of printer, again
// is the subject that was waiting for that choice, and the caller should print it again.
func (m *Model) OnAnswer(s session.Session, a session.Answer) (intents []session.Intent, again Subject) {
	if a.Tag == m.dialog.tag {
		return nil, m.onDialogAnswer(s, a)
	}

	i := slices.IndexFunc(m.jobs, func(j job) bool { return j.tag == a.Tag })
	if i < 0 {
		return nil, Subject{}
	}

	m.jobs = slices.Clone(m.jobs)
	m.jobs[i].report = a.Job
	m.jobs[i].reportedAt = s.Now
	if a.Job.Cause.NeedsChoice() {
		return m.openDialog(m.jobs[i]), Subject{}
	}
	return nil, Subject{}
}
