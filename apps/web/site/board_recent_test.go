package site

import (
	"net/http"
	"testing"
	"time"

	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

func TestABoardKeepsRecentCallsAndNamesTheOrderOnlyToThoseWhoWait(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := newStage(t, 1, stagePlan())
		const hall, desk = "/tv/ground?lang=en", "/tv/1?lang=en"
		s.staff.Must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		s.issue()
		s.issue()
		s.staff.Must(queue.CallNext{Desk: "d1"})
		s.shows(hall, `"number">A001`).is(http.StatusOK, " go first.").lacks("Already called")

		s.staff.Must(queue.StartServing{Desk: "d1"})
		s.staff.Must(queue.FinishServing{Desk: "d1"})
		s.staff.Must(queue.CallNext{Desk: "d1"})
		s.shows(hall, `"number">A002`).is(http.StatusOK, "Already called", "<span>A001</span>").lacks(" go first.", "<span>A002")
		s.get(desk).lacks("A001")

		time.Sleep(5 * time.Minute) // of virtual time
		s.until("the call is no longer recent", func() bool { return !s.get(hall).has("A001") })
	})
}
