package site

import (
	"strings"
	"testing"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/test/kit/virtual"
)

func (w *town) askingSurnames(asks bool) *town {
	w.Change(func(p *plan.Plan) { p.Privacy.Surnames = asks })
	w.Until("the site knows whether to ask", func() bool { return w.site.latest.Load().office.Privacy.Surnames == asks })
	return w
}

func (w *town) surnameIs(p seen, want string) {
	w.t.Helper()
	id := p.token().ID()
	if got, err := w.Staff.OpenContacts(w.t.Context(), []booking.ID{id}); err != nil || got[id].Name != want {
		w.t.Errorf("staff read the surname %q (%v), want %q", got[id].Name, err, want)
	}
}

func TestASurnameReachesStaffAlone(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const surname = "Nowakowska"
		w := newCombiningTown(t).withMail().askingSurnames(true)
		r, long := w.resident(), strings.Repeat("Ż", 700)
		form := r.book("24 09:00", "surname", long, "mail", "resident@example.org", "phone", "601234567", "need", "sign_language").
			says(422, `href="#surname"`, `value="`+long+`"`, "resident@example.org", "601234567", `"sign_language" checked`)
		waiting := form.send("surname", surname, "mail", "resident@example.org")
		link := r.open(w.ConfirmPath(waiting.token()))
		booked := w.confirm(waiting).says(200, isBooked)
		w.surnameIs(booked, surname)
		for _, p := range []seen{waiting, link, booked, booked.below("/contact"), booked.below("/visit.ics"), booked.below("/move"), booked.below("/cancel")} {
			p.says(200).lacks(surname)
		}
		for _, m := range w.Mail.Await(2) {
			if strings.Contains(m.Subject+m.Text+w.log.String(), surname) {
				t.Errorf("the log or this mail has the surname:\n%s", m.Text)
			}
		}

		alone := r.book("25 09:00", "surname", surname).says(200, isBooked, "Save the code")
		w.surnameIs(alone, surname)
		r.open("/b/").send("code", w.bookingOf(alone.token()).Code, "day", "25.11", "contact", surname).says(403)
	})
}

func TestNoSurnameIsTakenUnlessTheOfficeAgrees(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newCombiningTown(t).askingSurnames(true)
		form := w.resident().hold("24 09:00").says(200, `name="surname"`)
		w.askingSurnames(false)
		form.below("/contact").lacks(`name="surname"`)
		w.surnameIs(form.send("surname", "Nowak", "phone", "601234567").says(200, isBooked), "")
	})
}

func TestASurnameThatCannotBeStoredIsNotDroppedInSilence(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newCombiningTown(t).askingSurnames(true)
		w.site.booker.office = unsealing{w.site.booker.office, false}
		form := w.resident().hold("24 09:00")
		form.send("surname", "Nowak").says(422, `href="#surname"`, `value="Nowak"`).lacks(`href="#phone"`)
		form.send("surname", "Nowak", "phone", "601234567").says(422, `href="#surname"`, `href="#phone"`)
		form.send("surname", "").says(200, isBooked)
	})
}
