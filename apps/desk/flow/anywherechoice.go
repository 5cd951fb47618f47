package flow

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/shortcut"
	"okienko/internal/text/textmatch"
)

// Two questions change a system-wide key: whichJob, and then whichKey.

func (a anywhere) forbidden() bool { return slices.Contains(a.held[:], KeysForbidden) }

// jobsShown lists the jobs with their keys, or with their commands where the desktop allows no keys.
func (m Model) jobsShown() (all []Choice) {
	a := m.anywhere
	for job, key := range a.Keys() {
		c := Choice{ID: JobNames[job], Glyph: "key", Text: jobText(Job(job)), End: keyText(key), Detail: a.trouble(Job(job))}
		switch {
		case a.forbidden():
			c.End, c.Detail = phrase.Text{}, phrase.Words(a.Commands[job])
		case !c.Detail.Empty():
			c.Glyph = "warning"
		case a.Fixed[job] != "":
			c.Detail = phrase.T("desk.anywhere.fixed")
		case a.working(Job(job)) != "":
			c.Detail = phrase.T("desk.anywhere.works")
		}
		if textmatch.Begins(i18n.Say(m.lang, c.Text), m.ask.typed) {
			all = append(all, c)
		}
	}
	return all
}

func keyText(key shortcut.Key) phrase.Text {
	if key == (shortcut.Key{}) {
		return phrase.T("desk.anywhere.none")
	}
	return phrase.Words(key.String())
}

// spareKeysShown offers the key whose name is typed, or else keys that nothing is likely to need.
func (m Model) spareKeysShown() (all []Choice) {
	offer := func(key shortcut.Key, detail phrase.Text) {
		if key != (shortcut.Key{}) && slices.Contains(m.keysOfOthers(), key) {
			detail = phrase.T("shortcut.twice")
		}
		all = append(all, Choice{ID: key.String(), Glyph: "key", Text: keyText(key), Detail: detail})
	}
	if aims(m.ask.typed) {
		key, err := shortcut.Parse(m.ask.typed)
		if err != nil {
			return []Choice{{ID: "refused", Glyph: "warning", Text: phrase.Words(m.ask.typed), Detail: shortcut.Why(err), Off: true}}
		}
		offer(key, phrase.Text{})
		return all
	}
	usual, _ := shortcut.Parse(usualKeys[m.ask.job]) // a test parses them
	offer(usual, phrase.T("desk.anywhere.usual"))
	offer(shortcut.Key{}, phrase.Text{})
	for _, key := range shortcut.Spare() {
		if key.Function() == 0 {
			offer(key, phrase.Text{})
		} else {
			offer(key, phrase.T("desk.anywhere.spare"))
		}
	}
	return all
}

// keysOfOthers returns the keys of all jobs but the one that is asked about.
func (m Model) keysOfOthers() []shortcut.Key {
	keys := m.anywhere.Keys()
	return slices.Delete(keys[:], int(m.ask.job), int(m.ask.job)+1)
}

// ownKeysShown returns the prompt of either question.
func (m Model) ownKeysShown() Line {
	label, yes := "desk.anywhere.ask", "desk.anywhere.choose"
	switch {
	case m.anywhere.forbidden():
		label, yes = "desk.anywhere.ask_commands", "desk.anywhere.copy"
	case m.ask.about == whichKey:
		label = "desk.anywhere.ask_key." + JobNames[m.ask.job]
	}
	l := m.typedShown(label, Accept)
	l.Items[0].Label = phrase.T(yes)
	return l
}

// chooseOwnKey answers either question.
func (m Model) chooseOwnKey() (Model, []Intent) {
	all := m.choices()
	if m.ask.at >= len(all) {
		return m, nil
	}
	id := all[m.ask.at].ID
	if m.ask.about == whichJob {
		job := Job(slices.Index(JobNames[:], id))
		switch {
		case m.anywhere.forbidden():
			m.line = note("desk.anywhere.copied")
			return m, []Intent{CopyCommand{m.anywhere.Commands[job]}}
		case m.anywhere.Fixed[job] != "":
			m.line = note("desk.anywhere.fixed")
			return m, nil
		}
		m, _ = m.askAbout(whichKey, "")
		m.ask.job, m.lastClick = job, press{Accept, m.now} // a double click would choose the key too
		return m, nil
	}
	key, err := shortcut.Parse(id)
	switch {
	case err != nil: // its row says why
		return m, nil
	case key != shortcut.Key{} && slices.Contains(m.keysOfOthers(), key):
		m.line = warn("shortcut.twice")
		return m, nil
	}
	m.anywhere.Chosen[m.ask.job], m.anywhere.held[m.ask.job] = id, NotTried
	m, _ = m.askAbout(whichJob, "")
	m.lastClick = press{Accept, m.now}
	return m, []Intent{HoldKeys{m.anywhere.KeysConfig}}
}
