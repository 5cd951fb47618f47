package audit

import (
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// playRareCommands gives the traced commands that no scenario has.
func playRareCommands(t *testing.T, s *officetest.Script) {
	t.Helper()
	run(t, s, `people work here, with a display and a recovery key
		identity cards can be booked
		at 9:00
		piotr books 10:00 tomorrow by telephone
		tv: tv shows content
		the calendar burmistrz is at https://calendar.example/basic.ics`)
	do := func(commands ...office.Command) {
		t.Helper()
		for _, c := range commands {
			if r := s.Do(c).Answer.Refusal; r != nil {
				t.Fatalf("%+v: got the refusal %v, want none", c, r)
			}
		}
	}
	b := s.State.Bookings.Bookings[0]
	do(audittrail.RecordContactView{Bookings: []booking.ID{b.ID}}, booking.AmendOf(b),
		booking.Move{Booking: b.ID, At: b.At.Add(30 * time.Minute), ByStaff: booking.ByStaff},
		booking.Cancel{Booking: b.ID, ByStaff: booking.ByStaff, ByOffice: true}, booking.MarkRung{Booking: b.ID, Changes: b.Changes + 2, Rung: true})

	everywhere := signage.Audience{Everywhere: true}
	edition := signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Koncert"}}, Audience: everywhere}
	ref := func(revision int) signage.Ref { return signage.Ref{Item: "concert", Revision: revision} }
	do(signage.SaveItem{Ref: ref(0), Edition: edition, Phase: signage.Submitted}, signage.ReturnItem{Ref: ref(1), Note: "Popraw"},
		signage.SaveItem{Ref: ref(2), Edition: edition, Phase: signage.Submitted}, signage.ApproveItem{Ref: ref(3)},
		signage.OrderRound{Screen: "tv", Items: []signage.ItemID{"concert"}},
		signage.WithdrawItem{Ref: ref(4)}, signage.DeleteItem{Ref: ref(5)}, signage.UndoItem{Ref: ref(6)})
	withCulture := s.State.Queue.Plan
	withCulture.Revision++
	withCulture.Units = []plan.Unit{{ID: "culture", Name: plan.Names{PL: "Ośrodek Kultury"}, Colour: "purple"}}
	do(queue.AdoptPlan{Plan: withCulture},
		signage.SaveItem{Ref: signage.Ref{Item: "play"}, Unit: "culture", Edition: edition, Phase: signage.Published},
		signage.CancelItems{Items: []signage.Cancellation{{Ref: signage.Ref{Item: "play", Revision: 1}, Remark: "Zwrot biletów w kasie."}}},
		signage.DecideRemarks{Ref: signage.Ref{Item: "play", Revision: 2}, For: []plan.UnitID{""}},
		signage.SetWeb{On: true}, signage.SetWeb{Unit: "culture", On: true},
		signage.AddToWeb{Items: []signage.Ref{{Item: "play", Revision: 3}}}, signage.SetWeb{Unit: "culture"})
	edition.Consent = signage.Consent{Record: "Teczka 4", Until: b.At}
	do(signage.SaveItem{Ref: signage.Ref{Item: "drawing"}, Edition: edition, Phase: signage.Published}, signage.EndConsent{Item: "drawing"},
		signage.SetScreen{Screen: "tv", Settings: signage.Settings{Layout: signage.Beside, Brightness: 80, Contrast: true}},
		signage.RemoveSource{Source: "burmistrz"},
		signage.RaiseAlert{Alert: "fire", Title: signage.Text{PL: "Pożar"}, Audience: everywhere, Minutes: 10}, signage.EndAlert{Alert: "fire"})

	hex := func(digit string, n int) string { return strings.Repeat(digit, n) }
	invite := func(id string) office.Command {
		return machines.InviteMachine{Invitation: machines.Invitation{
			ID: id, Secret: id + id, Name: "Piętro 1/2", Role: machines.Web, By: "boss", Expires: s.State.Queue.Now.Add(time.Minute),
		}}
	}
	do(invite(hex("a", 32)), machines.CountTry{Invitation: hex("a", 32)}, machines.CancelInvitation{Invitation: hex("a", 32)},
		invite(hex("b", 32)), machines.AdmitMachine{Invitation: hex("b", 32), Machine: machines.Machine{ID: "www", Role: machines.Web, Key: hex("5", 64), Serial: hex("c", 16)}},
		machines.RegisterMachine{Machine: machines.Machine{ID: "pc3", Role: machines.Desk, Key: hex("6", 64)}},
		machines.RenameMachine{Machine: "pc3", Name: "Kasa"}, machines.RenewCertificate{Machine: "pc3", Serial: hex("d", 16)},
		machines.ReportSetup{Setup: machines.Setup{Machine: "tv", Hall: "ground", Layout: "desk", Desk: 1}},
		machines.ReportSetup{Setup: machines.Setup{Machine: "tv", Hall: "ground", Layout: "desk", Desk: 2, Diagonal: 320}},
		queue.ReportPrinter{Place: "door", Condition: "paper-out"},
		machines.ChangeAuthority{Authority: machines.Authority{Certificate: []byte("new")}}, machines.SealAuthority{Sealed: []byte("sealed")},
		machines.DropAuthority{Certificate: []byte("root")}, machines.ConfirmRecoveryKey{Recovery: "age1"})
	run(t, s, "boss: boss replaces the recovery key")
	for after, life := range []string{"1", "2", "1"} { // a run that comes back is a copy
		do(machines.SeeProcess{Machine: "pc3", Place: "desk", Life: hex(life, 16), After: after})
	}
	for _, id := range []machines.ID{"tv", "boss", "door"} {
		do(machines.ReportMachine{Machine: id, Level: office.Level, Version: "0.3.1467"})
	}
	do(machines.RaiseLevel{Level: office.Level})
	run(t, s, "at 9:07")
	do(machines.BeginIncarnation{Incarnation: 1, Proof: []byte("proof")})
}

func run(t *testing.T, s *officetest.Script, scenario string) {
	t.Helper()
	if _, err := s.Run(scenario); err != nil {
		t.Fatal(err)
	}
}
