package content

import (
	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/phrase"
)

// warningStartPrompt asks when a warning begins, if it would be in force at once although its text
// names a later time.
func (it editedItem) warningStartPrompt() (textPrompt, bool) {
	warning := it.buffer.openWarning()
	isAnswered := it.buffer.Typed["begins"].Text != ""
	if warning == nil || warning.From > it.office.now || isAnswered {
		return textPrompt{}, false
	}

	q := textPrompt{
		id:        "start",
		keepLabel: phrase.T("wordcheck.start.now"),
		manualFix: dateMismatch{variant: it.mainVariant(), field: "begins"},
	}

	// quote becomes the words that name a future beginning. A date that has begun at a stated hour
	// shows that the warning is rightly in force. A date without an hour, which is stored as
	// midnight, shows nothing, since the warning may be for later that day.
	quote := ""
	times := pastetext.ReadTimes(it.titleAndText(), it.office.local(it.office.now))
	dates := times.Candidates
	for _, d := range dates {
		switch begins := it.eventOf(d).At; {
		case d.Period == "": // only a deadline
		case begins > it.office.now:
			quote = d.Text
		case !it.office.isMidnight(begins): // its hour has come
			return textPrompt{}, false
		}
	}

	// The beginning can be filled in only if the text has no other date. Without any date, words
	// such as "from 20:00" (Start) still raise the question.
	if quote != "" && len(dates) == 1 {
		q.fixLabel = phrase.T("wordcheck.start.set", "When", it.office.typedPeriod(it.eventOf(dates[0])))
		q.fix = func() { it.setDate(dates[0]) }
	}
	if quote == "" {
		quote = times.Start
	}

	q.text = phrase.T("wordcheck.start.question", "Words", quote)
	return q, quote != ""
}
