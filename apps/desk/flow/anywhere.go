package flow

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/shortcut"
	"okienko/office/queue"
)

// Job is what a system-wide key does. As a Msg it reports a press of that key, or its command.
type Job int

// The jobs.
const (
	StepJob Job = iota
	AlarmJob
	WindowJob
	jobs
)

// JobNames are the jobs' names in the machine file and on the command line.
var JobNames = [jobs]string{"next", "alarm", "window"}

// KeyNames holds the name of a key for each job. An empty one is not set.
type KeyNames [jobs]string

// usualKeys hold Win, which word processors and browsers leave alone. Ctrl+Alt would be AltGr.
var usualKeys = KeyNames{"Win+F8", "Win+F12", "Win+F9"}

// KeysConfig says where the system-wide keys come from.
type KeysConfig struct {
	Fixed    KeyNames // by the machine file
	Chosen   KeyNames // by the clerk
	Commands [jobs]string
}

// Keys returns the key of each job. One that is wanted twice goes to the machine file, and then to the clerk's choice.
func (c KeysConfig) Keys() (keys [jobs]shortcut.Key) {
	var settled [jobs]bool
	for _, names := range []KeyNames{c.Fixed, c.Chosen, usualKeys} {
		for job, name := range names {
			key, err := shortcut.Parse(name)
			if err != nil || settled[job] {
				continue
			}
			if settled[job] = true; !slices.Contains(keys[:], key) {
				keys[job] = key
			}
		}
	}
	return keys
}

// Hold is the result of taking a key.
type Hold int

// The results.
const (
	NotTried Hold = iota
	KeyHeld
	KeyTaken      // by another program
	KeyMissing    // on this keyboard
	KeysForbidden // by the desktop
)

// KeysHeld reports how taking the keys went.
type KeysHeld [jobs]Hold

// HoldKeys asks to store the clerk's choice and to take the keys anew. KeysHeld answers it.
type HoldKeys struct{ KeysConfig }

// CopyCommand asks to put a command on the clipboard.
type CopyCommand struct{ Text string }

// ComeForward asks to bring the full window to the front.
type ComeForward struct{}

// anywhere is the state of the system-wide keys.
type anywhere struct {
	KeysConfig
	held KeysHeld
}

// working returns the name of a job's key, if it works.
func (a anywhere) working(job Job) string {
	if key := a.Keys()[job]; a.held[job] == KeyHeld && key != (shortcut.Key{}) {
		return key.String()
	}
	return ""
}

// fromAnywhere does a job for a clerk who may not see the window.
func (m Model) fromAnywhere(job Job) (Model, []Intent) {
	m.touched, m.bar.tray = m.now, 0
	switch {
	case job == AlarmJob && m.hasSeat():
		return m.raiseAlarm()
	case job == StepJob && m.atWork():
		return m.acted(Step)
	case m.atWork() && m.thin:
		m.thin = false
		return m, append(m.rememberLook(), ComeForward{})
	}
	m.bar.ready = false
	return m, []Intent{ComeForward{}}
}

// raiseAlarm only ever calls for help. Whoever presses a button under the desk does not mean to end
// the call, or to answer a colleague's. The office ignores a second call.
func (m Model) raiseAlarm() (Model, []Intent) {
	if why, ok := m.mayCallHelp(); !ok {
		return m.explain(why), nil
	}
	return m.sendBeside(queue.CallForHelp{Desk: m.seat.desk})
}

// keyNotices reports the keys that could not be taken.
func (m Model) keyNotices() (all []Notice) {
	for job := range jobs {
		if why := m.anywhere.trouble(job); !why.Empty() {
			change := m.item(OwnKeys)
			change.Label = phrase.T("desk.anywhere.change")
			all = append(all, Notice{
				Weight: Warning, Glyph: "key", Also: why, Item: change,
				Text: phrase.T("desk.anywhere.notice", "Job", i18n.Say(m.lang, jobText(job)), "Key", m.anywhere.Keys()[job].String()),
			})
		}
	}
	return all
}

// trouble says why a job's key does not work, and what to do.
func (a anywhere) trouble(job Job) phrase.Text {
	switch failed := a.held[job] == KeyTaken || a.held[job] == KeyMissing; {
	case !failed:
		return phrase.Text{}
	case a.Fixed[job] != "":
		return phrase.T("desk.anywhere.fixed_fails")
	case a.held[job] == KeyTaken:
		return phrase.T("desk.anywhere.taken")
	}
	return phrase.T("desk.anywhere.missing")
}

func jobText(job Job) phrase.Text { return phrase.T("desk.anywhere.job." + JobNames[job]) }
