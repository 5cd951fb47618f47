package forms

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// The default range of a series' ticket numbers.
const (
	defaultFirstNumber = 1
	defaultLastNumber  = 999
)

// FullSeries returns a series with the default range of numbers.
func FullSeries(letters string) plan.Series {
	return plan.Series{Letters: letters, First: defaultFirstNumber, Last: defaultLastNumber}
}

// seriesList returns the list of series. A series is a range of ticket numbers with its letters,
// such as A001 to A999. Services refer to it by those letters, and several may share it.
func seriesList() List {
	at := func(p *plan.Plan, i int) *plan.Series { return &p.Series[i] }
	return listOf(List{
		Path:    "series",
		Kind:    SeriesKind,
		Columns: []string{"numbers", "details"},
		Key:     func(p *plan.Plan, i int) string { return p.Series[i].Letters },
		Row: func(p *plan.Plan, i int, _ string) page.Row {
			s := p.Series[i]
			return page.Row{
				Letter: s.Letters,
				Text:   phrase.T("setup.from_to", "First", TicketNumber(s, s.First), "Last", TicketNumber(s, s.Last)),
				Detail: phrase.Plural("setup.services", ServicesWith(p, s.Letters)),
			}
		},
		Form: func(p *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("series", i)}
			letters := f.text("letters", func(p *plan.Plan) *string { return &at(p, i).Letters })
			letters.Set = func(p *plan.Plan, text string, _ Context) bool { return changeLetters(p, i, text) }
			letters.ParseErrorKey = "setup.fault_letters"

			f.number("first", func(p *plan.Plan) *int { return &at(p, i).First })
			f.number("last", func(p *plan.Plan) *int { return &at(p, i).Last })
			for k := range f.fields[1:] {
				f.fields[k+1].path = ItemPath("series", i) // plan.Check reports both under one path
			}
			return f.fields
		},
		neededBy: func(p *plan.Plan, i int) phrase.Text {
			return countReason("setup.stays_series", ServicesWith(p, p.Series[i].Letters))
		},
	}, func(p *plan.Plan) *[]plan.Series { return &p.Series }, func(p *plan.Plan, _ string, _ plan.Series) plan.Series {
		return FullSeries(edit.NextLetter(p))
	})
}

// changeLetters changes the letters of series i, and updates the services that use it. It returns
// false for the letters of another series: otherwise, while "C" is retyped as "AB", its services
// would join the series "A".
func changeLetters(p *plan.Plan, i int, text string) bool {
	oldLetters := p.Series[i].Letters
	letters := TidyLetters(text)
	if _, taken := p.SeriesOf(letters); taken {
		return letters == oldLetters
	}

	p.Series[i].Letters = letters
	if _, hasDuplicate := p.SeriesOf(oldLetters); hasDuplicate { // the services stay with that series
		return true
	}

	for j := range p.Services {
		if p.Services[j].Series == oldLetters {
			p.Services[j].Series = letters
		}
	}
	return true
}

func seriesOptions(p *plan.Plan) (all []Option) {
	for _, s := range p.Series {
		all = append(all, Option{
			ID:     s.Letters,
			Letter: s.Letters,
			Text:   phrase.T("setup.from_to", "First", TicketNumber(s, s.First), "Last", TicketNumber(s, s.Last)),
		})
	}
	return all
}

// ServicesWith returns the number of services that use the series with these letters.
func ServicesWith(p *plan.Plan, letters string) (n int) {
	for _, s := range p.Services {
		if s.Series == letters {
			n++
		}
	}
	return n
}
