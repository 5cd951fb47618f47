package site

import (
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

func TestTicketPageFollowsAVisit(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		s.issue()
		_, path := s.issue()
		p := s.get(path).is(http.StatusOK, `lang="en"`, "A002", "No one is serving", "photograph", "Refresh")
		p.lacks("A001")
		if strings.Contains(p.body, "<b>3") {
			t.Error("what the office typed became markup")
		}
		s.get(strings.ToLower(path)).is(http.StatusOK, "A002")
		s.get(strings.ToUpper(path)).is(http.StatusOK, "A002")
		s.get(path, "Accept-Language", "uk").is(http.StatusOK, "No one is serving")
		s.get(path+"?lang=uk").is(http.StatusOK, "Ваш номер", path+"/events?lang=uk")

		phone := s.listen(path + "/events")
		s.staff.Must(queue.TakeDesk{Desk: "d2", Clerk: "Jan"})
		phone.tells("standing", "Your turn is usually within")
		s.staff.Must(queue.CallNext{Desk: "d2"})
		phone.tells("standing", "You are next")

		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		s.staff.Must(queue.CallNext{Desk: "d1"})
		call := phone.tells("standing", "Go to room 12, first floor, desk 1.")
		if call.Call == "" || !strings.HasPrefix(call.Title, "A002: It is your turn") || !strings.Contains(call.Parts["number"], "lit") || call.Parts["choices"]+call.Parts["leave"] != "" {
			t.Errorf("the call is %+v, want the turn of A002, lit", call)
		}
		s.get(path).lacks("Anna")
		s.staff.Must(queue.Recall{Desk: "d1"})
		phone.until("it was called again", func(u update) bool { return u.Call != "" && u.Call != call.Call })

		for _, step := range []struct {
			command office.Command
			text    string
		}{
			{queue.StartServing{Desk: "d1"}, "You are being served at desk 1."},
			{queue.FinishServing{Desk: "d1"}, "Thank you for your visit."},
		} {
			s.staff.Must(step.command)
			if u := phone.tells("standing", step.text); u.Call != "" {
				t.Errorf("it would ring at %q", step.text)
			}
		}
		s.staff.Must(queue.CloseDay{})
		if u := phone.tells("standing", "no longer valid"); !u.End {
			t.Error("the page would go on listening")
		}
		if _, err := phone.next(); err != io.EOF {
			t.Errorf("after the end: %v, want %v", err, io.EOF)
		}
		s.listen(path+"/events").until("it is gone, to a phone that slept through the close", func(u update) bool { return u.End })
		s.get(path+"?lang=en").is(http.StatusNotFound, "no longer valid").lacks("A002")
	})
}

func TestTicketPageTellsOfHoldAbsenceAndCancellation(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		id, path := s.issue()
		s.staff.Must(queue.CallNext{Desk: "d1"})
		s.staff.Must(queue.ReportAbsent{Desk: "d1"})
		s.shows(path, "We will call it again.")
		for range 2 {
			s.staff.Must(queue.CallTicket{Desk: "d1", Ticket: id})
			s.staff.Must(queue.ReportAbsent{Desk: "d1"})
		}
		s.shows(path, "They can put you back")
		s.staff.Must(queue.CallTicket{Desk: "d1", Ticket: id})
		s.staff.Must(queue.StartServing{Desk: "d1"})
		s.staff.Must(queue.ParkTicket{Desk: "d1"})
		s.shows(path, "Come back to desk 1").lacks("Give up")
		s.get("/t/"+queue.ShortCode(id)).is(http.StatusOK, "Come back to desk 1.").lacks("I am back")
		for range 2 { // a form that is sent twice
			s.do(path, "back").is(http.StatusOK, "Give up my place").lacks("I am back")
		}
		s.staff.Must(queue.CallNext{Desk: "d1"})
		s.staff.Must(queue.FinishServing{Desk: "d1"})
		s.shows(path, "Not served? Tell")

		id, path = s.issue()
		s.staff.Must(queue.CancelTicket{Ticket: id})
		s.shows(path, "has cancelled this ticket")
	})
}

func TestTenMinutesMoreAndGivingUp(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		id, path := s.issue()
		s.get(path+"?do=give-up").is(http.StatusOK, "I need 10 more minutes")
		s.get(path+"/give-up").is(http.StatusOK, "Give up ticket A001?")
		s.do(path, "give-up", "Sec-Fetch-Site", "cross-site").is(http.StatusForbidden)
		s.do(path, "call").is(http.StatusBadRequest)
		s.do(path, strings.Repeat("x", maxBody)).is(http.StatusBadRequest)

		for range 2 { // a form that is sent twice
			s.do(path, "postpone").is(http.StatusOK, "Please be back by").lacks("I need 10 more minutes")
		}
		for range 2 {
			s.do(path, "give-up").is(http.StatusOK, "You have given up your place.")
		}
		s.staff.Until("the ticket was postponed and left", func(o *office.State) bool {
			ticket, _ := o.Queue.Ticket(id)
			return ticket.Phase == queue.Left && ticket.Postponed != 0
		})
		s.get(path+"/give-up").is(http.StatusOK, "You have given up your place.")

		_, path = s.issue()
		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		s.staff.Must(queue.CallNext{Desk: "d1"})
		s.do(path, "give-up").is(http.StatusConflict, "That cannot be done now.", "Go to room 12, first floor, desk 1.")
	})
}

func TestShortCodeShowsButCannotAct(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		id, _ := s.issue()
		code := queue.ShortCode(id)
		typed := "/t/?lang=en&code=" + url.QueryEscape(" "+strings.ToLower(strings.Replace(code, "-", " ", 1)))
		s.get(typed).is(http.StatusOK, "A001", "scan the ticket’s code").lacks(queue.StatusCode(id), "Give up my place")
		s.listen("/t/"+code+"/events").tells("number", "A001")
		s.do("/t/"+code, "give-up").is(http.StatusBadRequest)
		s.get("/t/?lang=en&code=A001").is(http.StatusBadRequest, "<title>Error: ", `href="#code"`, `value="A001"`)

		guesser := []string{"X-Forwarded-For", "192.0.2.7"}
		for range 2 * missBurst {
			s.get("/t/"+code, guesser...).is(http.StatusOK)
		}
		for range missBurst / 2 {
			s.get("/t/AAAA-AAAA", guesser...).is(http.StatusNotFound)
			s.get("/t/?code=AAAA-AAAA", guesser...).is(http.StatusNotFound)
		}
		s.until("a right code is refused like a wrong one", func() bool {
			return s.get("/t/AAAA-AAAA", guesser...).StatusCode == http.StatusTooManyRequests &&
				s.get("/t/"+code, guesser...).StatusCode == http.StatusTooManyRequests
		})
		s.get("/t/"+queue.StatusCode(id), guesser...).is(http.StatusOK)
	})
}

func TestPagesSaySinceWhenTheyAreNotCurrent(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 3, stagePlan())
		id, path := s.issue()
		phone := s.listen(path + "/events")
		away := s.office.Up()[1:]
		for _, member := range away {
			s.office.Stop(member)
		}
		s.do(path, "postpone").is(http.StatusServiceUnavailable, "We cannot reach the office now")
		phone.until("it is not current", func(u update) bool { return u.Stale && strings.HasPrefix(u.Since, "Not current since ") })
		s.get(path).is(http.StatusOK, `<p class="notice">Not current since `, "A001").lacks("Give up my place")
		s.get("/now.json").is(http.StatusOK, `"current":false`)
		s.get("/t/" + queue.StatusCode("00112233445566778899aabbccddeeff")).is(http.StatusServiceUnavailable)

		for _, member := range away {
			s.office.Start(member)
		}
		phone.until("it is current again", func(u update) bool { return !u.Stale && strings.Contains(u.Parts["leave"], "Give up") })
		if log := s.log.String(); !strings.Contains(log, "not current") || strings.Contains(log, queue.StatusCode(id)) || strings.Contains(log, string(id)) {
			t.Errorf("the log is:\n%s, want that the pages are not current, and no ticket in it", log)
		}
	})
}

func TestWhoIsServedDownstairsIsNotSentUpstairs(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan(func(p *plan.Plan) { p.Departments[0].Room = "104" }))
		id, path := s.issue()
		s.get(path).is(http.StatusOK, "room 104")
		phone := s.listen(path + "/events")
		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		s.staff.Must(queue.NoteTicket{Desk: "d1", Ticket: id, Needs: []queue.Need{queue.FetchMe}})
		phone.tells("standing", "A clerk will come to you")
		s.get(path).lacks("104")
	})
}

func TestWhoeverWaitsAtTheCloseIsToldAndCanBook(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan(func(p *plan.Plan) {
			p.Appointments = []plan.Offer{{ID: "cards", Services: []plan.ServiceID{"id-card"}, Hours: calendar.Week{time.Monday: {From: 600, To: 720}}, Minutes: 30}}
		}))
		_, path := s.issue()
		s.staff.Must(queue.StopService{Service: "id-card"})
		s.shows(path, "We may not reach you today").is(http.StatusOK, `href="/book/id-card`)
		s.staff.Must(queue.CloseDay{})
		s.shows(path, "We will not call you today.").is(http.StatusOK, `href="/book/id-card`).lacks("keep your place")
	})
}

func TestACallNamesTheFloor(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan(func(p *plan.Plan) {
			p.Desks[0].Room = "106"
			p.Desks[1].Room = "106"
			p.Desks[1].Floor = plan.Names{PL: "I piętro", EN: "first floor"} // as the first desk, so the paper shows the way
		}))
		_, path := s.issue()
		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		s.staff.Must(queue.CallNext{Desk: "d1"})
		s.shows(path, "It is your turn").is(http.StatusOK, "106, first floor")
	})
}
