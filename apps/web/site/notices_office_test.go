package site

import (
	"net/http"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/signage"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

func TestNoticesFollowARealOffice(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const path = "/notices?lang=en"
		s := newStage(t, 1, stagePlan())
		s.staff.Until("notices are known", func(o *office.State) bool { return o.Machines.Level >= feature.ItemsOnWeb })
		s.get(path).is(http.StatusNotFound)
		firstPage := s.listen("/events?lang=en")
		s.staff.Must(signage.SetWeb{On: true})
		firstPage.tells("offer", path)

		everywhere := signage.Audience{Everywhere: true}
		publish := func(title string, audience signage.Audience) {
			edition := signage.Edition{Audience: audience, Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}}}
			s.staff.Must(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(title)}, Phase: signage.Published, Edition: edition})
		}
		onWeb := everywhere
		onWeb.Web = append(onWeb.Web, "")
		publish("korytarz", everywhere)
		publish("pomylka", onWeb)
		s.staff.Must(signage.RaiseAlert{Alert: "one", Title: signage.Text{PL: "Napastnik"}, Level: signage.Red, Audience: everywhere, Minutes: 10})
		publish("podatek", onWeb)
		s.shows(path, "podatek").is(http.StatusOK, "pomylka").lacks("korytarz", "Napastnik")

		s.staff.Must(signage.WithdrawItem{Ref: signage.Ref{Item: "pomylka", Revision: 1}})
		s.until("the page lacks what was taken down", func() bool { return !s.get(path).has("pomylka") })

		s.office.Stop("m1")
		s.shows(path, "has not been updated since").is(http.StatusOK, "podatek")
		time.Sleep(noticesLifetime) // on the virtual clock
		s.shows(path, "we do not show them").lacks("podatek")
	})
}
