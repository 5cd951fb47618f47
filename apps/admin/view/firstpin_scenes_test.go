package view_test

import (
	"strings"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/status/feed"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/signage"
)

// upgraded returns an office with appointments and an editor's computer that can get its first PIN.
func upgraded() *office.State {
	s := working(staffed())
	s.Queue.Desks[1].Clerk = "Małgorzata Brzęczyszczykiewicz"
	s.Queue.Plan.Appointments = []plan.Offer{{ID: "tax"}}
	s.Machines.Machines = append(s.Machines.Machines, machine("m-6", "Biblioteka", machines.Editor, false))
	s.Machines.Machines[0].Recipient = "age"
	s.Machines.Recovery, s.Machines.Confirmed = "age1paper", morning
	s.Machines.Authorities = []machines.Authority{{Sealed: []byte("sealed")}}
	s.People.Pepper = people.Secret{ID: strings.Repeat("a", 32), To: []string{"age"}}
	return s
}

// askedForFirstPIN returns a window that has been left alone for long enough to ask.
func askedForFirstPIN(s *office.State, msgs ...flow.Msg) flow.Model {
	first := []flow.Msg{flow.ClientNamed{Client: "w"}, feed.Tick{Now: morning.Add(10 * time.Minute)}, feed.Tick{Now: morning}}
	return window(s, health(), append(first, msgs...)...)
}

// withFirstPINs returns a window that has set the first PIN, and has given the listed people theirs.
func withFirstPINs(msgs ...flow.Msg) flow.Model {
	s := upgraded()
	m := askedForFirstPIN(s, press("colleague:+"+s.Queue.Desks[1].Clerk), write("pin", "735281"), write("again", "735281"))

	var pin people.SetPIN
	for pending := []flow.Msg{press("next")}; len(pending) > 0; pending = pending[1:] {
		var intents []flow.Intent
		m, intents = flow.Update(m, pending[0])
		for _, i := range intents {
			switch i := i.(type) {
			case staff.Draw:
				pin = officetest.SetPIN(i.Person, i.Pepper.ID, "830194")
				pending = append(pending, staff.Drawn{Tag: i.Tag, Digits: "830194", Command: pin})
			case feed.Send:
				s.People.PINs = append(s.People.PINs, people.PIN{Person: pin.Person, Salt: pin.Salt, Given: pin.Person != "zofia", Prepared: true, Protects: true})
				s.People.SignedIn = []people.Presence{{Person: "zofia", Machine: "m-1", Client: "w", Since: morning}}
				pending = append(pending, feed.Update{State: s, Now: morning}, feed.Answered{Tag: i.Tag})
			}
		}
	}

	for _, msg := range msgs {
		m, _ = flow.Update(m, msg)
	}
	return m
}

// lockedOnAMorning returns a locked window in a busy office whose queue needs no PINs.
func lockedOnAMorning(msgs ...flow.Msg) flow.Model {
	s := town()
	s.Queue = aMorning().Queue
	s.Queue.Plan.People = staffed().Queue.Plan.People
	s.People.PINs = []people.PIN{{Person: "zofia", Prepared: true, Protects: true}}
	return window(s, health(), msgs...)
}

// firstPINScenes returns the pages on which an office without PINs gets them.
func firstPINScenes() map[string]flow.Model {
	unlisted, keyless, fromFiles := upgraded(), upgraded(), upgraded()
	unlisted.Queue.Plan.People = nil
	keyless.Machines.Recovery = ""
	fromFiles.Machines.Recovery, fromFiles.Machines.Authorities = "", nil

	alerted := upgraded()
	alerted.Signage.Alerts = []signage.Alert{{
		ID: "a", Title: signage.Text{PL: "Ewakuacja", EN: "Evacuation", UK: "Евакуація"}, Level: signage.Red,
		Audience: signage.Audience{Everywhere: true}, From: morning, Until: morning.Add(signage.MaxAlertTime),
	}}
	typedOla := []flow.Msg{write("colleague_name", "Aleksandra Kot"), page.Picked{ID: "colleague_work", Row: "editor"}, press("next")}

	return map[string]flow.Model{
		"first-pin-added":      askedForFirstPIN(upgraded(), typedOla...),
		"first-pin-alert":      askedForFirstPIN(alerted),
		"first-pin":            askedForFirstPIN(upgraded()),
		"first-pin-unlisted":   askedForFirstPIN(unlisted, write("name", "Zofia Maj"), write("pin", "123456"), press("next")),
		"first-pin-key":        askedForFirstPIN(keyless),
		"first-pin-given":      withFirstPINs(),
		"first-pin-printers":   withFirstPINs(press(keycopy.PrintID), keycopy.PrintersListed{Names: []string{"Sekretariat", "Korytarz"}}),
		"door-glance":          lockedOnAMorning(page.Picked{ID: "names", Row: "zofia"}),
		"door-glance-names":    lockedOnAMorning(),
		"door-dropped":         lockedOnAMorning(page.Picked{ID: "names", Row: "zofia"}, content.FilesDropped{Paths: []string{"plakat.png"}}),
		"first-pin-offered":    window(upgraded(), health(), press("tab_staff")),
		"first-pin-impossible": window(fromFiles, health(), press("tab_staff")),
		"staff-protected":      withFirstPINs(press("done"), press("tab_staff")),
		"staff-take-last":      withFirstPINs(press("done"), press("tab_staff"), page.Picked{ID: "people", Row: "zofia"}, press("take_pin")),
	}
}
