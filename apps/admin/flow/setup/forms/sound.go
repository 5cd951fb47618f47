package forms

import (
	"strconv"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// sound adds the fields for how a hall's calls sound.
func (f *form) sound(hall func(*plan.Plan) *plan.Hall) {
	f.selectFixed("announce", announcements, func(p *plan.Plan) string { return string(hall(p).Announce) },
		func(p *plan.Plan, id string) { hall(p).Announce = plan.Announcement(id) })
	f.add("volume", Field{
		IsHalfWidth:   true,
		ParseErrorKey: "setup.fault_volume",
		defaultText:   func(*plan.Plan) string { return strconv.Itoa(plan.FullVolume) },
		Get:           func(p *plan.Plan) string { return numberText(hall(p).Volume) },
		Set: func(p *plan.Plan, text string, _ Context) bool {
			return screenform.SetVolume(hall(p), text)
		},
	})
	f.add("quiet_hours", Field{
		IsHalfWidth:   true,
		ParseErrorKey: "setup.fault_quiet_hours",
		EmptyKey:      "setup.none",
		Get:           func(p *plan.Plan) string { return calendartext.FormatHours(hall(p).QuietSpan()) },
		Set: func(p *plan.Plan, text string, _ Context) bool {
			return screenform.SetQuietHours(hall(p), text)
		},
	})
}

// announcements has the options for how a call is announced, such as by a chime only.
var announcements = builder.Map(screenform.Announcements(), func(a plan.Announcement) Option {
	return Option{ID: string(a), Text: screenform.AnnouncementName(a)}
})

// pronunciationsList returns the list of words that the voice would mispronounce, each with a
// spelling for the voice.
func pronunciationsList() List {
	at := func(p *plan.Plan) *[]plan.Pronunciation { return &p.Pronunciations }
	return listOf(List{
		Path:     "pronunciations",
		Kind:     PronunciationKind,
		Columns:  []string{"item", "said"},
		EmptyKey: "setup.nothing_yet_speech",
		Key:      func(p *plan.Plan, i int) string { return p.Pronunciations[i].Written },
		Row: func(p *plan.Plan, i int, lang string) page.Row {
			one := p.Pronunciations[i]
			return page.Row{Text: NameOrPlaceholder("pronunciation", one.Written), Detail: phrase.Literal(one.Said.In(lang))}
		},
		Form: func(_ *plan.Plan, i int) []Field {
			f := &form{path: ItemPath("pronunciations", i)}
			f.text("written", func(p *plan.Plan) *string { return &p.Pronunciations[i].Written })
			f.names("said", func(p *plan.Plan) *plan.Names { return &p.Pronunciations[i].Said })
			return f.fields
		},
	}, at, func(*plan.Plan, string, plan.Pronunciation) plan.Pronunciation { return plan.Pronunciation{} })
}
