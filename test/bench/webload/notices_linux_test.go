package webload

import (
	"fmt"
	"strings"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/signage"
)

// publishNotices fills the office's page with notices of about 600 characters in each of two languages.
func (h hall) publishNotices() {
	clustertest.Eventually(h.b, "the office can have notices", func() bool {
		answer, err := h.staff.Do(h.b.Context(), signage.SetWeb{On: true})
		return err == nil && answer.Refusal == nil
	})

	text := signage.Text{
		PL: strings.Repeat("Z powodu remontu sieci nie będzie wody przy ulicy Długiej. ", 10) + "Przepraszamy.",
		EN: strings.Repeat("Long Street will have no water while the mains are mended. ", 10) + "We are sorry.",
	}
	for n := range public.MaxNotices {
		title := signage.Text{PL: fmt.Sprint("Przerwa w dostawie wody ", n), EN: fmt.Sprint("The water will be off ", n)}
		h.must(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(fmt.Sprint("notice-", n))}, Phase: signage.Published, Edition: signage.Edition{
			Audience: signage.Audience{Everywhere: true, Web: []plan.UnitID{""}},
			Content:  signage.Content{Kind: signage.Notice, Title: title, Text: text},
		}})
	}

	web := h.office.Web()
	defer web.Close()
	view, err := web.Public(h.b.Context(), cluster.Public{})
	if err != nil || len(view.Notices.Units[0].Items) != public.MaxNotices {
		h.b.Fatalf("the public view lacks some notices (%v)", err)
	}
}

// BenchmarkCallBesideNotices calls by turns in an office without notices and in one with 200, so that both meet the same
// load of the machine. Each has 300 phones.
func BenchmarkCallBesideNotices(b *testing.B) {
	const phones = 300
	full := newHall(b, phones)
	full.publishNotices()
	with, without := watchAll(full), watchAll(newHall(b, phones))
	for b.Loop() {
		if len(with.calls) == phones {
			b.Fatalf("nobody is left to call: give -benchtime at most %dx", phones)
		}
		without.call()
		with.call()
	}
	b.ReportMetric(percentile(without.calls, 50), "call-none-ms")
	b.ReportMetric(percentile(with.calls, 50), "call-200-ms")
	b.ReportMetric(percentile(with.calls, 50)/percentile(without.calls, 50), "call-ratio")
	b.ReportMetric(percentile(without.places, 50), "place-none-ms")
	b.ReportMetric(percentile(with.places, 50), "place-200-ms")
	b.ReportMetric(percentile(with.places, 50)/percentile(without.places, 50), "place-ratio")
}
