package convert

import (
	"errors"
	"fmt"
	"time"

	"okienko/internal/signage/source"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
	"okienko/office/signage"
)

// readCalendar returns the coming events. Times without a zone are in that of now.
func readCalendar(data []byte, now time.Time) (Imported, error) {
	if len(data) > source.MaxAnswer {
		return Imported{}, largeCalendar
	}
	events, err := source.Read(signage.Origin{Format: signage.ICalendar}, data, queue.At(now), now.Location())
	imported := Imported{Kind: signage.Events, Data: signage.Data{Events: events.Events}}
	for _, n := range events.Notes {
		imported.Notes = append(imported.Notes, phrase.T(n.Key, n.Pairs...))
	}
	switch {
	case errors.Is(err, source.ErrPartial) && len(events.Events) > 0:
	case errors.Is(err, source.ErrTooMuchWork):
		return Imported{}, largeCalendar
	case err != nil:
		return Imported{}, fmt.Errorf("%w: %w", damagedCalendar, err)
	case len(events.Events) == 0:
		return Imported{}, noEvents
	}
	if len(events.Events) == signage.MaxEntries {
		imported.Notes = append(imported.Notes, limited("convert.note_events"))
	}
	return imported, nil
}
