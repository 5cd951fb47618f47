package convert

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"okienko/internal/signage/source"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

// readCalendar returns the coming events of an iCalendar file. Times without a zone are taken to be
// in the zone of now.
func readCalendar(data []byte, chosenEncoding string, now time.Time) (Imported, error) {
	if len(data) > source.MaxResponseSize {
		return Imported{}, largeCalendar
	}

	data, err := source.DecodeCalendar(data, chosenEncoding)
	if err != nil {
		return Imported{}, err
	}

	events, err := source.Read(signage.Origin{Format: signage.ICalendar}, data, queue.At(now), now.Location())
	imported := Imported{Kind: signage.Events, Data: signage.Data{Events: events.Events}}
	for _, note := range events.Notes {
		imported.Notes = append(imported.Notes, phrase.T(note.Key, note.Pairs...))
	}

	switch {
	case errors.Is(err, source.ErrPartial) && len(events.Events) > 0: // use the events that could be read
	case errors.Is(err, source.ErrTooMuchWork):
		return Imported{}, endlessCalendar
	case err != nil:
		return Imported{}, fmt.Errorf("%w: %w", damagedCalendar, err)
	case len(events.Events) == 0:
		return Imported{}, noEvents
	}

	// Add a note if the list is full, or else if a recurring event goes on beyond it.
	if len(signage.InSeries(events.Events)) == signage.MaxEntries {
		imported.Notes = append(imported.Notes, textWithLimits("convert.note_events"))
	} else if i := slices.IndexFunc(events.Events, func(e signage.Event) bool { return e.Continues }); i >= 0 {
		e := events.Events[i]
		day := calendartext.FormatDate(calendar.DateOf(e.From.Time(), now.Location()))
		imported.Notes = append(imported.Notes, phrase.T("convert.note_series", "Title", e.Title, "Day", day))
	}
	return imported, nil
}
