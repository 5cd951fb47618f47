package e2e

import (
	"strings"
	"testing"

	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/test/kit/label"
)

// TestANoticeIsHeardWhole opens a notice by keys, and finds each of its sentences in the recording of the headphones.
func TestANoticeIsHeardWhole(t *testing.T) {
	t.Parallel()
	sentences := []struct{ written, heard, misread string }{
		{
			"Bez wody będą domy przy ul. Polnej 20-140 oraz ul. Leśnej.",
			"Bez wody będą domy przy ulicy Polnej od dwudziestu do stu czterdziestu oraz ulicy Leśnej.",
			"Bez wody będą domy przy ulica Polnej, oraz ulica Leśnej.",
		},
		{
			"Dopłata wynosi 50-200 zł na osobę.",
			"Dopłata wynosi od pięćdziesięciu do dwustu złotych na osobę.",
			"Dopłata wynosi, złotych na osobę.",
		},
		{
			"Zebranie 04 marca o godz. 17.00.",
			"Zebranie czwartego marca o godzinie siedemnastej.",
			"Zebranie zero cztery marca o godzina siedemnaście zero zero.",
		},
	}
	var lines []string
	for _, s := range sentences {
		lines = append(lines, s.written)
	}

	o := &speaking{town: prepare(t)}
	o.kioskAlone()
	o.begin()
	o.shows(o.kiosk, "kiosk", label.Of("kiosk.question"))
	o.publishesForKiosk("Komunikat", strings.Join(lines, "\n"))
	o.speaksOn("headphones", o.headphones, func() error { return o.kiosk.Key(o.ctx, jackIn) })
	o.opensListOfNotices("Komunikat")
	from := len(heardIn(o.headphones))
	o.check(o.kiosk.Key(o.ctx, keypadSelect))

	match := func(text string) func() float64 {
		want := withoutPauses(rendered(t, "pl", text))
		want = want[sampleRate/10 : len(want)-sampleRate/10] // a busy sound server may lose the edges
		return func() float64 { return likeness(heardIn(o.headphones)[from:], want) }
	}
	const alike = 0.9
	for _, s := range sentences {
		right := match(s.heard)
		o.eventually(s.heard, func() bool { return right() > alike })
	}
	for _, s := range sentences {
		wrong := match(s.misread)()
		t.Logf("%q: likeness %.2f, and %.2f to its misreading", s.written, match(s.heard)(), wrong)
		if wrong > alike {
			t.Errorf("the recording is as like %q, so it proves nothing", s.misread)
		}
	}
	o.silent("loudspeaker", o.sound)
}

func (o *speaking) publishesForKiosk(title, text string) {
	theOffice := []plan.UnitID{""}
	edition := signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}, Text: signage.Text{PL: text}},
		Audience: signage.Audience{Units: theOffice, Web: theOffice},
	}
	o.check(o.Observer.Do(o.ctx, signage.SetWeb{On: true}))
	o.check(o.Observer.Do(o.ctx, signage.SaveItem{Ref: signage.Ref{Item: "notice"}, Edition: edition, Phase: signage.Published}))
}

// opensListOfNotices goes back from the first service to Help, which is the last button, and on to the list.
func (o *speaking) opensListOfNotices(title string) {
	o.check(o.kiosk.Key(o.ctx, keypadPrevious))
	o.check(o.kiosk.Key(o.ctx, keypadSelect))
	o.shows(o.kiosk, "kiosk", label.Of("reading.titles"))
	o.check(o.kiosk.Key(o.ctx, keypadSelect))
	o.shows(o.kiosk, "kiosk", title)
}
