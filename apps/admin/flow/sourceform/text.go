package sourceform

import (
	"cmp"
	"strconv"

	"okienko/apps/admin/flow/tableform"
	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/internal/text/towns"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// FormatName returns the label of a source's format.
func FormatName(f signage.Format) phrase.Text { return phrase.T("screens.format." + string(f)) }

// LevelName says from which level warnings raise an alert.
func LevelName(l signage.Level) phrase.Text { return phrase.T("screens.level." + strconv.Itoa(int(l))) }

// AreaName returns the name of a source's town, or else its code or coordinates.
func AreaName(a signage.Area) phrase.Text {
	town, known := towns.At(a)

	// The town's name would mislead if the source has the code of another district or of a river
	// basin.
	hasOtherAreasCode := a.Code != town.Area.Code && areaCodePattern.MatchString(a.Code)
	if known && !hasOtherAreasCode {
		return townName(town)
	}
	return phrase.Literal(cmp.Or(a.Code, pointText(a)))
}

// AddRemedy says what to do about a source whose last fetch has failed, or asks for the encoding of
// its file. lang is the office's language. save is nil for a user who may not change the source.
func AddRemedy(b *builder.Builder, s signage.Source, lang string, save func(signage.Origin)) {
	if len(s.Sample) == 0 || save == nil {
		b.Warning(remedy(s))
		return
	}
	tableform.AskEncoding(b, s.Name, s.Sample, lang, func(encoding string) {
		s.Encoding = encoding
		save(s.Origin)
	})
}

// remedy says what to do about a source whose last fetch has failed, or whose encoding has to be
// chosen. It is empty for any other source.
func remedy(s signage.Source) phrase.Text {
	if len(s.Tries) == 0 {
		return phrase.Text{}
	}

	failure := s.Tries[len(s.Tries)-1].Failure
	switch {
	case len(s.Sample) > 0:
		return phrase.T("screens.remedy.unknown_encoding")
	case failure == "":
		return phrase.Text{}
	case failure == signage.ProxySignIn:
		return phrase.T("outside.proxy_sign_in")
	case failure == signage.Unreadable && (s.Format == signage.Feed || s.Format == signage.ICalendar):
		return phrase.T("feeds.not_found." + string(s.Format))
	default:
		return phrase.T("screens.remedy." + string(failure))
	}
}

// AddNotes adds the notes on what was guessed or left out when a source's data was read.
func AddNotes(b *builder.Builder, d signage.Data) {
	for _, n := range d.Notes {
		if table.IsRoutineNote(n) {
			b.SmallPrint(tableform.NoteText(n))
		} else {
			b.Warning(tableform.NoteText(n))
		}
	}
}
