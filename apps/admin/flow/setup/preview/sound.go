package preview

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/text/spoken"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// PlaySample is an intent to play a sample of a call or a word on this computer, for the Listen
// button.
type PlaySample struct {
	Chime     bool
	Gain      float64 // in decibels
	Lang      string
	Sentences []string // written for the voice
}

// spokenText returns text as it is given to the voice, with the plan's pronunciations applied.
func (v Previewer) spokenText(text string) string {
	return spoken.Text(v.Lang, text, spoken.Pronunciations(v.Plan.Pronunciations, v.Lang))
}

// PronunciationSound returns the sample for pronunciation i.
func (v Previewer) PronunciationSound(i int) PlaySample {
	return PlaySample{Lang: v.Lang, Sentences: []string{v.spokenText(v.Plan.Pronunciations[i].Written)}}
}

// HallSound returns the sample for hall i: a call of its first desk, as it sounds outside the quiet
// hours.
func (v Previewer) HallSound(i int) PlaySample {
	hall := v.Plan.Halls[i]
	sample := PlaySample{Chime: true, Gain: hall.Gain(), Lang: v.Lang}
	desks := forms.DesksCalling(v.Plan, hall.ID)
	if len(desks) == 0 || hall.Announce == plan.ChimeOnly {
		return sample
	}

	var ticket queue.Ticket
	if len(desks[0].Services) > 0 {
		ticket.Service = desks[0].Services[0]
	}
	where := i18n.Localize(v.Lang, queuetext.SpokenDestination(public.CallOf(v.Plan, ticket, desks[0].ID), desks[0].Spoken, v.Lang))
	call := v.spokenText(i18n.Localize(v.Lang, phrase.T("hall.say_call", "Number", v.sampleNumber(desks[0]), "Where", where)))

	sample.Sentences = []string{call}
	if hall.Announce == plan.SpokenTwice {
		sample.Sentences = append(sample.Sentences, call)
	}
	return sample
}
