package town

import (
	"bytes"
	"compress/gzip"
	"encoding/gob"
	"errors"
	"fmt"
	"os"

	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/queue"
	"okienko/office/wire"
)

// Past is an office on the night before the handover. It has no computers and no keys, so it is the same bytes in every
// build, and may be published.
type Past struct {
	State []byte   // as package wire writes it
	Days  [][]byte // the files of the sealed days
}

func (s Settings) handoverDate() calendar.Date { return calendar.DateOf(s.Handover.Time(), s.Zone) }

// PlayPast plays the days before that of the handover.
func PlayPast(s Settings) (past Past, err error) {
	r, err := newRules(s)
	if err != nil {
		return past, err
	}
	t := New(s)
	defer t.Close()
	for date := s.First; date.Before(s.handoverDate()); date = date.AddDays(1) {
		r.Play(t, night(date.AddDays(1), s.Zone))
		if err := r.Accept(queue.ConfirmTime{}); err != nil { // or the weekend would look like a wrong clock
			return past, err
		}
		if seal, file, isOver := history.File(&r.Queue); isOver {
			if err := r.Accept(history.SealDay(seal)); err != nil {
				return past, err
			}
			past.Days = append(past.Days, file)
		}
	}
	var state bytes.Buffer
	err = wire.WriteState(&state, r.State)
	past.State = state.Bytes()
	return past, err
}

// Morning plays the last day up to the handover. It returns the office then, and the town that goes on. Close the town.
func (p Past) Morning(s Settings) (*Rules, *Town, error) {
	state, err := wire.ReadState(bytes.NewReader(p.State))
	if err != nil {
		return nil, nil, err
	}
	s.First = s.handoverDate()
	s.Seed++ // or its tickets and bookings would repeat the identifiers of the first day
	r, t := &Rules{State: state, Now: state.Queue.Now, client: "morning"}, New(s)
	r.Play(t, s.Handover)
	return r, t, nil
}

// Save writes the past to a file.
func (p Past) Save(file string) error {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	if err := errors.Join(gob.NewEncoder(w).Encode(p), w.Close()); err != nil {
		return err
	}
	return os.WriteFile(file, packed.Bytes(), 0o644)
}

// LoadPast reads what Save has written.
func LoadPast(file string) (p Past, err error) {
	packed, err := os.ReadFile(file)
	if err != nil {
		return p, err
	}
	r, err := gzip.NewReader(bytes.NewReader(packed))
	if err == nil {
		err = gob.NewDecoder(r).Decode(&p)
	}
	if err != nil {
		return p, fmt.Errorf("read %s: %w", file, err)
	}
	return p, nil
}
