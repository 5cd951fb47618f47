package statistics

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/office/queue"
)

// This file searches the audit trail, whose entries are spread over the days' files. Results come
// in pages, newest first. Each answer has a cursor with which the next request continues.

// maxSearched is the maximum number of sealed days searched per request, since each is a file to
// read. Earlier days are left to follow-up requests.
const maxSearched = 92

// maxSkipped limits how many entries with the same timestamp a request may skip.
const maxSkipped = 100 * cluster.MaxTraced

// answerTrace answers AboutTrace, if the asker may read the audit trail.
func (a *archive) answerTrace(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var q audittrail.Query
	if json.Unmarshal(args, &q) != nil || q.Skip < 0 || q.Skip > maxSkipped {
		return nil, service.ErrWrongRequest
	}
	if _, err := service.Permit(a.host, from, audittrail.RecordAuditView{Filter: q.Filter}); err != nil {
		return nil, err
	}

	a.workMu.Lock() // CPU-heavy, so one at a time
	defer a.workMu.Unlock()
	sealed, unsealed, zone := a.searchUnsealed(q.Filter)
	read := func(d sealedDay) (history.Day, error) {
		if ctx.Err() != nil {
			return history.Day{}, ctx.Err()
		}
		return a.readFor(q.Filter, d.file)
	}
	return bounds{days: maxSearched, entries: cluster.MaxTraced}.search(q, sealed, unsealed, zone, read)
}

// readFor reads as much of a sealed day as a search needs. Tickets are most of the file.
func (a *archive) readFor(f audittrail.Filter, address manifest.Sum) (history.Day, error) {
	if !f.NeedsTickets() {
		head, err := a.Days.GetLines(address, history.HeadLines)
		if err != nil {
			return history.Day{}, errNotHere
		}
		return history.DecodeChanges(head)
	}

	file, err := a.Days.Get(address)
	if err != nil {
		return history.Day{}, errNotHere
	}
	if f.Ticket != "" {
		return history.DecodeNumber(file, f.Ticket)
	}
	if texts := f.TicketMentions(); texts != nil {
		return history.DecodeMentions(file, texts...)
	}
	return history.Decode(file)
}

// errNotHere means that a day's file is still being fetched, or is damaged.
var errNotHere = errors.New("the file of the day is not here")

// bounds limits the sealed days searched and the entries returned per request.
type bounds struct{ days, entries int }

// search returns a [cluster.Traces] with the newest matching entries. They come from unsealed, the
// matches in the unsealed days, and from the last b.days of the sealed days, which it loads with
// read. It skips the days that are too early for a page that is full already.
func (b bounds) search(
	q audittrail.Query, sealed []sealedDay, unsealed []queue.Traced, zone *time.Location, read func(sealedDay) (history.Day, error),
) (any, error) {
	matches := newestMatches{query: q, limit: q.Skip + b.entries}
	if extra := len(sealed) - b.days; extra > 0 {
		sealed = sealed[extra:]
		matches.since = sealed[0].completeFrom(zone)
	}

	matches.add(unsealed)
	for i, d := range slices.Backward(sealed) {
		// A file ends when the next begins. Its own date counts too, since a wrong clock can put dates out of order.
		hasNext := i+1 < len(sealed)
		if hasNext && matches.isFullFrom(max(d.completeFrom(zone), sealed[i+1].completeFrom(zone))) {
			continue
		}

		day, err := read(d)
		switch {
		case errors.Is(err, errNotHere):
			matches.missing++
		case err != nil:
			return nil, err
		default:
			matches.add(audittrail.Search(q.Filter, day))
		}
	}
	return matches.result(), nil
}

// newestMatches keeps the newest matches and only counts the rest, so that a search over years holds just
// one answer and one day in memory.
type newestMatches struct {
	query   audittrail.Query
	since   queue.Moment // earlier entries are left to a follow-up request
	kept    []queue.Traced
	limit   int // maximum length of kept
	found   int // the number of matches, including the ones that were not kept
	missing int // the number of days whose files could not be read
}

func (n *newestMatches) add(found []queue.Traced) {
	for _, e := range found {
		if e.At >= n.since {
			n.found++
			n.kept = append(n.kept, e)
		}
	}
	slices.SortStableFunc(n.kept, audittrail.Newer)
	n.kept = slices.Clip(n.kept[:min(len(n.kept), n.limit)])
}

// isFullFrom reports whether the matches from a time on fill the page, and another page follows.
func (n *newestMatches) isFullFrom(at queue.Moment) bool {
	return n.found > n.limit && n.kept[len(n.kept)-1].At >= at
}

func (n *newestMatches) result() cluster.Traces {
	skipped := min(n.query.Skip, len(n.kept))
	return cluster.Traces{
		Entries: append([]queue.Traced{}, n.kept[skipped:]...),
		Found:   n.found - skipped,
		Missing: n.missing,
		Older:   n.older(),
	}
}

// older returns the cursor for the next page, or nil if there is none. That page begins after the
// last entry returned, or at the days that were not searched yet.
func (n *newestMatches) older() *audittrail.Cursor {
	switch {
	case n.found > len(n.kept):
		// Several entries can have the same time, so the cursor includes that time and skips the
		// entries already returned.
		last := n.kept[len(n.kept)-1].At
		c := &audittrail.Cursor{To: last + 1}
		for _, e := range n.kept {
			if e.At == last {
				c.Skip++
			}
		}
		return c
	case n.since > n.query.From:
		return &audittrail.Cursor{To: n.since}
	}
	return nil
}

// sealedDay is the date and file address of a sealed day.
type sealedDay struct {
	date string
	file manifest.Sum
}

// completeFrom returns the time from which this day's file and the later ones contain every entry.
// A file starts when the previous day was sealed, which happens in the following night at the
// latest.
func (d sealedDay) completeFrom(zone *time.Location) queue.Moment {
	date, err := calendar.ParseDate(d.date)
	if err != nil {
		return 0
	}
	date = date.AddDays(1)
	return queue.At(time.Date(date.Year, date.Month, date.Day, 0, 0, 0, 0, zone))
}

// searchUnsealed searches the unsealed days. It also returns the sealed days that may hold matches,
// and the office's time zone.
func (a *archive) searchUnsealed(f audittrail.Filter) (sealed []sealedDay, found []queue.Traced, zone *time.Location) {
	a.host.Read(func(s *office.State) {
		zone = zoneOf(s.Queue.Plan.Zone)
		within := datesOf(f, zone, s.History.Sealed)
		for _, seal := range s.History.Sealed {
			if file, err := manifest.ParseSum(seal.Sum); err == nil && within(seal.Date) {
				sealed = append(sealed, sealedDay{seal.Date, file})
			}
		}

		var days []history.Day
		for _, day := range append(slices.Clone(s.Queue.Past), s.Queue.Today()) {
			days = append(days, history.Of(day))
		}
		found = audittrail.Search(f, days...)
	})
	return sealed, found, zone
}

// zoneOf returns the named time zone, or UTC if it cannot be loaded.
func zoneOf(name string) *time.Location {
	zone, err := time.LoadLocation(name)
	if err != nil {
		return time.UTC
	}
	return zone
}

// datesOf returns a function that reports whether the file of a date may contain matches of f.
//
// Changes made after a day was sealed are in the next day's file, so the range extends
// maxClosureDays beyond the end of f. It begins at the last sealed day before f, which may have
// stayed open for long, as after the restore of an old backup.
func datesOf(f audittrail.Filter, zone *time.Location, seals []history.Seal) func(date string) bool {
	from, to := "", "9999"
	if f.From > 0 {
		first := calendar.DateOf(f.From.Time(), zone).String()
		for _, seal := range seals {
			if seal.Date < first {
				from = max(from, seal.Date)
			}
		}
	}

	if f.To > 0 {
		to = calendar.DateOf(f.To.Time(), zone).AddDays(maxClosureDays).String()
	}
	return func(date string) bool { return from <= date && date <= to }
}

// maxClosureDays is the longest closure allowed for, in days. Changes made during a closure are in the
// file of the next open day.
const maxClosureDays = 14
