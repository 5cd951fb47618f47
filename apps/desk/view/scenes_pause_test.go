package view_test

import (
	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

func pauseScenes() map[string]func() *desktest.Desk {
	alone := func() *desktest.Desk {
		d := desktest.Quiet().OfferAppointments()
		d.SignIn("d1")
		d.Book("id", desktest.At(0, 11, 20))
		d.Book("move", desktest.At(0, 15, 0))
		return d
	}
	asked := func() *desktest.Desk {
		return wrote(pressed(alone(), PauseTickets), "Awaria Systemu Rejestrów Państwowych w całym kraju. Przepraszamy.")
	}

	return map[string]func() *desktest.Desk{
		"pause":       asked,
		"pause-until": func() *desktest.Desk { return pressed(asked(), Accept) },
		"pause-today": func() *desktest.Desk { return wrote(pressed(asked(), Accept), "23:59") },
		"paused": func() *desktest.Desk {
			return pressed(asked(), Accept, Accept).CheckInFamily("id", desktest.At(0, 13, 0), 1)
		},
		"interrupted": func() *desktest.Desk {
			d := alone()
			d.Office.Machines.Level = office.Level
			d.Issue("id", 20, queue.Ordinary)
			d.Issue("id", 12, queue.Ordinary)
			d.ApplyUnchecked(queue.StopService{Service: "id", Pause: true, NoEnd: true, Reason: plan.Names{PL: "Awaria rejestru"}})
			d.ApplyUnchecked(queue.ShowMessage{Hall: "h", Text: plan.Names{PL: "Nie działa rejestr dowodów. Meldunki załatwiamy jak zwykle."}})
			return pressed(d, Next)
		},
		"leave-booked": func() *desktest.Desk {
			d := alone()
			d.Send(CloseRequested{})
			return d
		},
		"leave-tell": func() *desktest.Desk { return pressed(alone(), Leave, StopTicketsAndLeave, ShowContact) },
	}
}
