package content

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// A warning's level decides its colour on the screens. A new warning has no level (signage.Advice),
// which looks calmest, unless its pasted text names one or the user chooses one. A gale must not look
// calm because a field was overlooked, so publishing asks for the level of such a warning.

// warningLevelPrompt asks for the level of the first warning that has none, and about which the user
// has not been asked.
func (it editedItem) warningLevelPrompt() (textPrompt, bool) {
	warnings := it.buffer.Edition.Content.Data.Warnings
	for n, w := range warnings {
		id := "level" + strconv.Itoa(n)
		isAnswered := slices.Contains(it.buffer.checks.dismissed, id) || it.wasSentWithoutLevel(w)
		if w.Level != signage.Advice || isAnswered {
			continue
		}

		q := textPrompt{
			id:        id,
			text:      phrase.T("wordcheck.level.question", "Title", w.Title.Own(it.mainVariant())),
			keepLabel: phrase.T("wordcheck.level.none"),
		}
		for level := signage.Yellow; level <= signage.Red; level++ {
			take := func() { warnings[n].Level = level }
			q.choices = append(q.choices, promptChoice{id: strconv.Itoa(int(level)), label: levelName(level), take: take})
		}
		return q, true
	}
	return textPrompt{}, false
}

// wasSentWithoutLevel reports whether a warning has been published or submitted without a level.
func (it editedItem) wasSentWithoutLevel(w signage.Warning) bool {
	sent := it.sentEdition()
	return sent != nil && slices.ContainsFunc(sent.Content.Data.Warnings, func(old signage.Warning) bool {
		return old.ID == w.ID && old.Level == signage.Advice
	})
}
