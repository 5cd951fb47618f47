package flow_test

import (
	"testing"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow/action"
	"okienko/office/plan"
)

func TestOnlyTheFrontOfficeFindsAnyAppointmentByDayHourAndMatter(t *testing.T) {
	for desk, finds := range map[plan.DeskID]bool{"d4": true, "d1": false} {
		d := desktest.Quiet().OfferAppointments()
		d.Book("tax", desktest.At(1, 9, 0))
		d.Book("move", desktest.At(1, 10, 0))
		today, tomorrow := d.Book("tax", desktest.At(0, 14, 0)), d.Book("tax", desktest.At(1, 10, 30))
		d.SignIn(desk)
		d.Press(OpenDiary)
		for want, searches := range map[string][]string{
			string(today.ID):    {"", "14", "podatek", "14 podatek", "dziś 14:00"},
			string(tomorrow.ID): {"jutro 10:30", "jutro 10 podatek", "podatek wtorek 10", "10:30 jutro", "24.11 podatek od nier 10", "jutro o 10 podatek"},
		} {
			for _, typed := range searches {
				typeText(d, typed)
				if rows := frontScreen(d).Choices; (len(rows) > 0 && rows[0].ID == want) != finds {
					t.Errorf("%s, %q: got %v, want it found: %v", desk, typed, listedTimes(d), finds)
				}
			}
		}
	}
}

func TestAPrepositionIsNotTakenForAService(t *testing.T) {
	d := desktest.Quiet().OfferAppointments()
	move, tax := d.Book("move", desktest.At(1, 10, 0)), d.Book("tax", desktest.At(1, 10, 30))
	d.SignIn("d4")
	d.Press(OpenDiary)
	for want, searches := range map[string][]string{
		string(move.ID): {"jutro o 10", "We wtorek na 10 meldunek", "24.11 o godz. 10"},
		string(tax.ID):  {"jutro 10 o"}, // on its way to "od nieruchomości"
	} {
		for _, typed := range searches {
			typeText(d, typed)
			if rows := frontScreen(d).Choices; len(rows) == 0 || rows[0].ID != want {
				t.Errorf("%q: got %v, want the booking %s first", typed, listedTimes(d), want)
			}
		}
	}
}

func TestAnEmptySearchSaysWhatToAskFor(t *testing.T) {
	d := desktest.Quiet().OfferAppointments()
	d.Book("tax", desktest.At(1, 10, 30))
	d.SignIn("d3")
	d.Press(OpenDiary)
	for typed, want := range map[string]string{
		"": "agenda.none", "24.": "agenda.none", "jutro 14": "agenda.none", "podatek": "agenda.none_that_day",
		"Kowalska": "agenda.no_names", "jutro Kowalska": "agenda.no_names",
		"31.02": "dates.fault_impossible", "31.02 10": "dates.fault_impossible",
	} {
		typeText(d, typed)
		if got := frontScreen(d).NoChoice.Key; got != want {
			t.Errorf("%q: got %s, want %s", typed, got, want)
		}
	}
}

func TestTheFrontOfficeActsWithinItsRights(t *testing.T) {
	for clerk, may := range map[plan.PersonID]bool{"anna": false, "ewa": true} {
		d := withPINsAndAppointments(clerk)
		d.Press(OpenDiary)
		typeText(d, "tax")
		d.Press(Accept)
		s := frontScreen(d)
		if s.Choices[0].End.Empty() == may {
			t.Errorf("%s: got %+v, want the code shown: %v", clerk, s.Choices[0], may)
		}
		for _, it := range s.Card.Keys {
			if a := Action(it.ID); (a == Rebook || a == CancelBooking || a == ShowContact) && it.Off == may {
				t.Errorf("%s: got %+v, want it allowed: %v", clerk, it, may)
			}
		}
		d.Press(CheckIn)
		if d.Screen().Issued.Number != "B001" {
			t.Errorf("%s: got %q, want the resident checked in", clerk, statusText(d))
		}
	}
}
