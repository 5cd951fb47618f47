package site

import (
	"net/http"
	"testing"

	"okienko/internal/brand/pictogram"
	"okienko/office/plan/edit"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

func TestBookingShowsPictograms(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		r := newTown(t, 1).resident()
		for path, name := range map[string]string{"/book": "identity-card", cardPath: "identity-card", "/book?q=wycinka": "tree"} {
			r.open(path).says(http.StatusOK, pictogram.Path(name))
		}
	})
}

func TestAPhoneShowsLettersOnlyBesidePictograms(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s, code := phoneStage(t)
		list, path := s.scan(code)
		list.is(http.StatusOK).lacks(`class="pictogram"`)
		p := edit.Clone(s.staff.State().Queue.Plan)
		p.Revision++
		p.Services[0].Pictogram, p.Services[2].Pictogram = "passport", "of-a-later-release"
		s.staff.Must(queue.AdoptPlan{Plan: p})
		s.shows(path, pictogram.Path("passport"))
		s.get(path).is(http.StatusOK, `aria-hidden="true">B</span>`)
		s.choose(path, "id-card").is(http.StatusOK, "A001", pictogram.Path("passport"))
	})
}
