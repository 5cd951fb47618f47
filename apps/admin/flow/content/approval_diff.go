package content

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// differences shows an approver the fields in which the published edition differs from the new
// draft, each with its published value.
func (pb *itemPages) differences(live, draft *signage.Edition) {
	b := page.Block{Kind: page.LabelValues, ID: "differences"}
	add := func(key, was string) {
		b.Rows = append(b.Rows, page.Row{Text: phrase.T(key), End: phrase.Literal(cmp.Or(was, "—"))})
	}

	// Each field is taken out of these copies as it is compared. If they still differ afterwards,
	// something else has changed.
	was, is := *live, *draft

	// The key of each field is the catalogue key of its label. take returns the field's value as
	// text, and clears the field.
	fields := []struct {
		key  string
		take func(*signage.Edition) string
	}{
		{"editor.field.title", func(e *signage.Edition) string { return takeOut(e.Content.Title.At(e.Content.Main())) }},
		{"editor.field.text", func(e *signage.Edition) string { return takeOut(e.Content.Text.At(e.Content.Main())) }},
		{"editor.field.footnote", func(e *signage.Edition) string { return takeOut(e.Content.Footnote.At(e.Content.Main())) }},
		{"editor.fact.at", func(e *signage.Edition) string {
			c := &e.Content
			return pb.office.typedPeriod(signage.Content{Kind: c.Kind, At: takeOut(&c.At), Until: takeOut(&c.Until), Timing: takeOut(&c.Timing)})
		}},
		{"editor.fact.streets", func(e *signage.Edition) string { return takeOut(&e.Content.Streets) }},
		{"editor.field.style", func(e *signage.Edition) string { return pb.office.localize(styleName(takeOut(&e.Content.Style))) }},
		{"editor.field.place", func(e *signage.Edition) string { return takeOut(&e.Content.Place) }},
		{"editor.fact.link", func(e *signage.Edition) string { return takeOut(&e.Content.Link) }},
		{"editor.fact.where", func(e *signage.Edition) string { return pb.office.localize(pb.office.whereText(takeOut(&e.Audience))) }},
		{"editor.fact.when", func(e *signage.Edition) string {
			e.ForEver = false // it belongs to the schedule, so it is taken out too
			return pb.office.localize(pb.office.whenText(takeOut(&e.Schedule)))
		}},
		{"editor.field.importance", func(e *signage.Edition) string {
			ranked := signage.Edition{Class: takeOut(&e.Class), Priority: takeOut(&e.Priority), Often: takeOut(&e.Often), Urgent: takeOut(&e.Urgent)}
			return pb.office.localize(importanceOf(&ranked).name())
		}},
		{"editor.fact.stamp", func(e *signage.Edition) string {
			if takeOut(&e.NewDate) {
				return pb.office.localize(phrase.T("editor.new_date"))
			}
			return ""
		}},
		{"editor.fact.consent", func(e *signage.Edition) string { return pb.office.consentText(takeOut(&e.Consent)).Literal }},
	}

	for _, f := range fields {
		before := f.take(&was)
		after := f.take(&is)
		if before != after {
			add(f.key, before)
		}
	}

	if !sameEdition(&was, &is) {
		add("editor.fact.rest", pb.office.localize(phrase.T("editor.rest_differs")))
	}

	if len(b.Rows) == 0 {
		pb.SmallPrint(phrase.T("editor.earlier_stays"))
		return
	}
	pb.SmallPrint(phrase.T("editor.earlier_differs"))
	pb.Add(b)
}

// takeOut returns *from and sets it to the zero value.
func takeOut[T any](from *T) T {
	var zero T
	value := *from
	*from = zero
	return value
}
