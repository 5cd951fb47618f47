package calendareditor

import "okienko/internal/text/phrase"

// An entry in the form is lost if the user moves on without applying it. The first attempt to do so only
// warns, and a second one goes through.

// HasUnsavedEntry reports whether the form contains an edited entry, finished or not, that has not
// been saved. Chosen days without an effect do not count as an entry.
func (m Model) HasUnsavedEntry() bool { return m.form.what != "" && m.form.isTouched }

// WarnUnsaved warns of an unsaved entry before the window closes.
func (m Model) WarnUnsaved() Model {
	m.nav.Warn(phrase.T("dates.not_saved"))
	return m
}

// Departure is something that the user does which would lose an unsaved entry.
type Departure int

// The departures. The zero value stands for none.
const (
	OpeningAnother Departure = iota + 1 // opening another entry in the form
	SigningOut
	SwitchingOff
)

func (d Departure) warning() phrase.Text {
	switch d {
	case SigningOut:
		return phrase.T("dates.not_signed_out")
	case SwitchingOff:
		return phrase.T("dates.not_switched_off")
	}
	return phrase.T("dates.apply_first")
}

// MustWarn reports whether d would lose an entry, and the user has not been warned of that since the
// last edit. An entry that is being sent is not lost.
func (m Model) MustWarn(d Departure) bool {
	return m.HasUnsavedEntry() && m.form.warnedOf != d && !m.nav.Busy()
}

// Warn shows the form with the warning that d would lose its entry.
func (m Model) Warn(d Departure) Model {
	m.form.warnedOf = d
	m.nav.GoHome()
	m.nav.Warn(d.warning())
	return m
}
