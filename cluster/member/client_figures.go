package member

import (
	"context"
	"encoding/json"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/summary"
	"okienko/office"
	"okienko/office/figures"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/manifest"
	"okienko/office/queue"
	"okienko/office/trace"
)

// figureRoles lists the roles that may ask for figures: those used by accountable staff. Kiosks and
// displays are in public areas.
var figureRoles = []machines.Role{machines.Desk, machines.Admin}

// openSummaries opens the store of summaries of sealed days.
func openSummaries(cfg Config) (*summary.Store, error) {
	s, err := summary.Open(cfg.Dir)
	if err != nil {
		return nil, storageFault(cfg.Dir, err)
	}
	return s, nil
}

// summarize creates the missing summaries of locally stored days. It is background work, so it
// pauses between days.
func (m *Member) summarize(ctx context.Context, days []manifest.Sum) {
	for _, a := range days {
		if ctx.Err() != nil || m.scarce.Load() {
			return
		}
		if m.summaries.Has(a) || !m.blobs.Has(a) {
			continue
		}
		if err := m.summarizeDay(a); err != nil {
			m.cfg.Log.Warn("a sealed day could not be counted", "blob", a.String(), "error", err)
			continue
		}
		select {
		case <-ctx.Done():
		case <-time.After(m.cfg.History / 1000):
		}
	}
}

// summarizeDay makes the summary of one day from its file.
func (m *Member) summarizeDay(a manifest.Sum) error {
	file, err := m.blobs.Get(a)
	if err != nil {
		return err
	}
	day, err := history.Decode(file)
	if err != nil {
		return err
	}
	zone, err := time.LoadLocation(day.Arranged.Zone)
	if err != nil {
		return err
	}
	return m.summaries.Put(a, figures.Summarize(day, zone, 0).Encode())
}

// tellFigures answers a question about figures.
func (m *Member) tellFigures(ctx context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	var q figures.Question
	if json.Unmarshal(asked, &q) != nil || !q.Asks() {
		return nil, &cluster.RefusedError{Code: string(queue.WrongRequest)}
	}
	if err := m.mayCount(from, q); err != nil {
		return nil, err
	}
	m.counting.Lock() // CPU-heavy, so one at a time
	defer m.counting.Unlock()
	sealed, running, today := m.daysFor(q)
	fold := figures.NewFold(q)
	missing, err := m.foldSealed(ctx, fold, sealed)
	if err != nil {
		return nil, err
	}
	for i := range running {
		fold.Add(&running[i])
	}
	r := fold.Report()
	r.Missing, r.Today = missing, today
	return r, nil
}

// mayCount checks the asker's right to figures in the requested department, or office-wide if none
// is named. Per-clerk figures require a manager's machine and a separate right.
func (m *Member) mayCount(from service.Asker, q figures.Question) error {
	what := trace.Figures
	if q.By == figures.ByClerk {
		what = trace.PersonsFigures
		if from.Role != machines.Admin {
			return &cluster.RefusedError{Code: string(office.NotAllowed)}
		}
	}
	_, err := m.permit(from, trace.ExportOf(what, q.Department))
	return err
}

// daysFor returns the sealed days that a question covers and summaries of the unsealed ones. today
// reports whether one of them is still open.
func (m *Member) daysFor(q figures.Question) (sealed []manifest.Sum, running []figures.Summary, today bool) {
	m.machine.withState(func(s *office.State) {
		for _, seal := range s.History.Sealed {
			if a, err := manifest.ParseSum(seal.Sum); err == nil && q.Covers(seal.Date) {
				sealed = append(sealed, a)
			}
		}
		days := s.Queue.Past[:len(s.Queue.Past):len(s.Queue.Past)]
		if !s.Queue.Day.Sealed {
			days = append(days, s.Queue.Today())
		}
		today = s.Queue.Day.Open && q.Covers(s.Queue.Day.Date)
		for _, day := range days {
			zone, err := time.LoadLocation(day.Arranged.Zone)
			if q.Covers(day.Day.Date) && err == nil {
				running = append(running, figures.Summarize(history.Of(day), zone, max(s.Queue.Now, queue.At(m.officeTime()))))
			}
		}
	})
	return sealed, running, today
}

// atOnce is the maximum number of days summarised during a request. The rest are done in the
// background.
const atOnce = 31

// foldSealed adds the summaries of sealed days to fold and returns how many are missing.
func (m *Member) foldSealed(ctx context.Context, fold *figures.Fold, days []manifest.Sum) (missing int, err error) {
	anew := 0
	for _, a := range days {
		if anew == atOnce {
			break
		}
		if !m.summaries.Has(a) && m.blobs.Has(a) {
			anew++
			if err := m.summarizeDay(a); err != nil {
				m.cfg.Log.Warn("a sealed day could not be counted", "blob", a.String(), "error", err)
			}
		}
	}
	var sum figures.Summary
	undecodable := 0
	missing = m.summaries.Each(days, func(b []byte) bool {
		if err := sum.Decode(b); err != nil {
			undecodable++
		} else {
			fold.Add(&sum)
		}
		return ctx.Err() == nil
	})
	return missing + undecodable, ctx.Err()
}

// tellPastDays lists sealed days.
func (m *Member) tellPastDays(_ context.Context, _ service.Asker, asked json.RawMessage) (any, error) {
	var after cluster.PastDaysAsked
	if json.Unmarshal(asked, &after) != nil {
		return nil, &cluster.RefusedError{Code: string(queue.WrongRequest)}
	}
	told := cluster.PastDays{Days: []cluster.PastDay{}}
	m.machine.withState(func(s *office.State) {
		for _, seal := range s.History.Sealed {
			switch {
			case seal.Date <= after.After:
			case len(told.Days) == cluster.MaxPastDays:
				told.More = true
			default:
				told.Days = append(told.Days, cluster.PastDay{Seal: seal})
			}
		}
	})
	for i, day := range told.Days {
		a, err := manifest.ParseSum(day.Sum)
		told.Days[i].Here = err == nil && m.blobs.Has(a)
	}
	return told, nil
}

// seesPersons reports whether the asker may see per-clerk data. That requires a manager's machine
// and, in offices with sign-in, the office-wide right.
func (m *Member) seesPersons(from service.Asker) bool {
	if from.Role != machines.Admin {
		return false
	}
	_, noFigures := m.permit(from, trace.ExportOf(trace.PersonsFigures, ""))
	_, noTrace := m.permit(from, trace.RecordAuditView{})
	return noFigures == nil || noTrace == nil
}

// tellPastDay returns one part of a day's file.
func (m *Member) tellPastDay(_ context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	var want cluster.PastDayAsked
	if json.Unmarshal(asked, &want) != nil || want.From < 0 {
		return nil, &cluster.RefusedError{Code: string(queue.WrongRequest)}
	}
	file, err := m.pastDay(want.Date, m.seesPersons(from))
	if err != nil {
		return nil, err
	}
	part := cluster.PastDayPart{Size: len(file), Address: manifest.Of(file).Address().String(), Nameless: !m.seesPersons(from)}
	if want.From < len(file) {
		part.Bytes = file[want.From:min(len(file), want.From+cluster.PartSize)]
	}
	return part, nil
}

// pastDay reads a day's file, anonymised unless names is set. This is expensive, so only one is
// read at a time.
func (m *Member) pastDay(date string, names bool) ([]byte, error) {
	m.counting.Lock()
	defer m.counting.Unlock()
	address, known := m.sealedDay(date)
	if !known {
		return nil, &cluster.RefusedError{Code: string(history.UnknownDay)}
	}
	file, err := m.blobs.Get(address)
	switch {
	case err != nil:
		return nil, service.ErrRetry // still being fetched, or damaged
	case names:
		return file, nil
	}
	day, err := history.Decode(file)
	if err != nil {
		return nil, err
	}
	return day.Nameless().Encode()
}

// sealedDay returns the address of a sealed day's file.
func (m *Member) sealedDay(date string) (a manifest.Sum, known bool) {
	m.machine.withState(func(s *office.State) {
		for _, seal := range s.History.Sealed {
			if seal.Date == date {
				var err error
				a, err = manifest.ParseSum(seal.Sum)
				known = err == nil
			}
		}
	})
	return a, known
}
