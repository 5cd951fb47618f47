package globalkeys

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/shortcut"
	"okienko/internal/text/textmatch"
)

// Two questions change a system-wide key: WhichJob, and then WhichKey.

// Rule returns the rule of the key that shows the system-wide keys.
func Rule(a action.Action) part.Rule {
	if a != action.GlobalKeys {
		return part.Rule{}
	}
	return part.Rule{When: part.WhileSeated, Do: part.Asks(question.WhichJob)}
}

// Prompt returns the prompt of either question.
func (m *Model) Prompt(kind question.Kind) part.Prompt {
	p := part.Prompt{Line: m.line, Heading: phrase.T("desk.do.own_keys"), Accept: m.accept, AnyTime: true}
	switch kind {
	case question.WhichJob:
		p.Choices = m.jobChoices
	case question.WhichKey:
		p.Choices = m.keyChoices
	default:
		return part.Prompt{}
	}
	return p
}

func (m *Model) areForbidden() bool { return slices.Contains(m.held[:], KeysForbidden) }

// jobChoices lists the jobs with their keys, or with their commands where the desktop allows no keys.
func (m *Model) jobChoices(w part.Window) (all []viewmodel.Choice) {
	for job, key := range m.config.Keys() {
		c := viewmodel.Choice{ID: JobNames[job], Glyph: "key", Text: JobText(Job(job)), End: keyText(key), Detail: m.trouble(Job(job))}
		if name := m.WorkingKey(Job(job)); name != "" {
			c.End = phrase.Words(name)
		}
		switch {
		case m.areForbidden():
			c.End, c.Detail = phrase.Text{}, phrase.Words(m.config.Commands[job])
		case !c.Detail.Empty():
			c.Glyph = "warning"
		case m.config.Fixed[job] != "":
			c.Detail = phrase.T("desk.anywhere.fixed")
		case m.WorkingKey(Job(job)) != "":
			c.Detail = phrase.T("desk.anywhere.works")
		}
		if textmatch.Begins(i18n.Say(w.Lang, c.Text), w.Question.Text) {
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

// keyChoices offers the key whose name is typed, or else keys that nothing is likely to need.
func (m *Model) keyChoices(w part.Window) (all []viewmodel.Choice) {
	offer := func(key shortcut.Key, detail phrase.Text) {
		if key != (shortcut.Key{}) && slices.Contains(m.keysOfOthers(w), key) {
			detail = phrase.T("shortcut.twice")
		}
		all = append(all, viewmodel.Choice{ID: key.String(), Glyph: "key", Text: keyText(key), Detail: detail})
	}
	if question.IsSearchText(w.Question.Text) {
		key, err := shortcut.Parse(w.Question.Text)
		if err != nil {
			return []viewmodel.Choice{{ID: "refused", Glyph: "warning", Text: phrase.Words(w.Question.Text), Detail: shortcut.Why(err), Off: true}}
		}
		offer(key, phrase.Text{})
		return all
	}
	usual, _ := shortcut.Parse(usualKeys[w.Question.Job]) // a test parses them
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
func (m *Model) keysOfOthers(w part.Window) []shortcut.Key {
	keys := m.config.Keys()
	return slices.Delete(keys[:], w.Question.Job, w.Question.Job+1)
}

// line returns the prompt of either question.
func (m *Model) line(w part.Window) viewmodel.Line {
	label, yes := "desk.anywhere.ask", "desk.anywhere.choose"
	switch {
	case m.areForbidden():
		label, yes = "desk.anywhere.ask_commands", "desk.anywhere.copy"
	case w.Question.Kind == question.WhichKey:
		label = "desk.anywhere.ask_key." + JobNames[w.Question.Job]
	}
	l := w.SearchLine(label, action.Accept)
	l.Items[0].Label = phrase.T(yes)
	return l
}

// accept answers either question.
func (m *Model) accept(w part.Window) []part.Intent {
	all := w.Choices()
	if w.Question.Cursor >= len(all) {
		return nil
	}
	id := all[w.Question.Cursor].ID
	if w.Question.Kind == question.WhichJob {
		job := Job(slices.Index(JobNames[:], id))
		switch {
		case m.areForbidden():
			w.Status = part.Note("desk.anywhere.copied")
			return append(m.OnCommandUsed(), CopyCommand{m.config.Commands[job]})
		case m.config.Fixed[job] != "":
			w.Status = part.Note("desk.anywhere.fixed")
			return nil
		}
		w.Ask(question.WhichKey, "")
		w.Question.Job = int(job)
		w.LastClick = part.Press{Action: action.Accept, At: w.Now} // a double click would choose the key too
		return nil
	}
	key, err := shortcut.Parse(id)
	switch {
	case err != nil: // its row says why
		return nil
	case key != shortcut.Key{} && slices.Contains(m.keysOfOthers(w), key):
		w.Status = part.Warn("shortcut.twice")
		return nil
	}
	m.config.Chosen[w.Question.Job] = id
	m.held[w.Question.Job] = NotTried
	w.Ask(question.WhichJob, "")
	w.LastClick = part.Press{Action: action.Accept, At: w.Now}
	return []part.Intent{HoldKeys{m.config}}
}
