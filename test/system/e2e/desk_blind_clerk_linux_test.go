package e2e

import (
	"math"
	"slices"
	"strconv"
	"testing"
	"time"

	"okienko/internal/text/spoken"
	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/sounds"
	"okienko/test/kit/label"
)

// blindClerk works at a desk whose window nobody looks at.
type blindClerk struct{ *town }

// TestWorkingByEar signs in and serves by keys. Each key waits until the loudspeaker has played the
// answer to the one before.
func TestWorkingByEar(t *testing.T) {
	t.Parallel()
	o := blindClerk{prepare(t)}
	var err error
	o.desk, err = o.Display("desk", deskWidth, deskHeight)
	o.check(err)
	o.sound, err = o.Sound(o.ctx)
	o.check(err)
	for _, m := range o.Machines() {
		_, err = o.Member(m)
		o.check(err)
	}
	window, err := o.Window("desk", o.Clerk, o.desk.Env(), o.sound.Env())
	o.check(err)
	o.begin()
	o.signIn("Anna Nowak")
	if heard := heardIn(o.sound); len(heard) > 0 {
		t.Fatalf("%.2f s of sound before speech was asked for", seconds(heard))
	}

	o.after(o.key("ctrl+8"), label.Of("desk.voice.on"), label.Of("desk.hand_empty")+".")
	o.after(o.key("Escape"))
	o.after(o.does(queue.IssueTicket{
		Ticket: officetest.ID(1), Service: "identity-card", Class: queue.Ordinary, Source: queue.FromKiosk,
		Lang: "uk", Needs: []queue.Need{queue.HearingLoop}, Place: "entrance", NoPaper: true,
	}), label.Of("desk.how.hearing_loop"))
	state, err := o.Observer.State(o.ctx)
	o.check(err)
	number := state.Queue.Tickets[0].Number()
	o.after(o.key("F2"), label.Of("desk.voice.called", "Number", number), label.Of("desk.voice.language.uk")+".")
	o.after(o.key("ctrl+n"), label.Of("desk.do.row_note")+", "+label.Of("desk.voice.kind.field")+".")
	o.after(o.key("at"), label.Of("desk.voice.sign.at")+".")
	o.after(o.key("Escape"), label.Of("desk.voice.closed"))
	o.after(o.key("F8"), label.Of("desk.did.finish", "Number", number))
	o.isLoudEnough()

	window.Stop()
	o.after(func() error { _, err := o.Window("desk", o.Clerk, o.desk.Env(), o.sound.Env()); return err }, label.Of("desk.do.sign_in")+", Enter.")
	o.after(o.key("Return"), label.Of("desk.hand_empty")+".")
	const leave = "Wyjdź z budynku najbliższym wyjściem."
	o.after(o.does(signage.RaiseAlert{
		Alert: "fire", Title: signage.Text{PL: "Ewakuacja"}, Text: signage.Text{PL: leave},
		Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 5,
	}), leave)
}

func (o blindClerk) key(name string) func() error {
	return func() error { return o.desk.Key(o.ctx, name) }
}

func (o blindClerk) does(c office.Command) func() error {
	return func() error { return o.Observer.Do(o.ctx, c) }
}

// after does something, and waits for each of the sentences.
func (o blindClerk) after(do func() error, sentences ...string) {
	o.t.Helper()
	var wanted [][]float64
	for _, s := range sentences {
		wanted = append(wanted, withoutPauses(rendered(o.t, "pl", spoken.Text("pl", s, nil)))[sampleRate/10:]) // the very beginning may be lost
	}
	from, began := len(heardIn(o.sound)), time.Now()
	o.check(do())
	for i, want := range wanted {
		var best float64
		o.eventually(strconv.Quote(sentences[i]), func() bool {
			best = likeness(heardIn(o.sound)[from:], want)
			return best > 0.9
		})
		o.t.Logf("likeness %.3f after %.1f s: %s", best, time.Since(began).Seconds(), sentences[i])
	}
}

// isLoudEnough measures all that has been said.
func (o blindClerk) isLoudEnough() {
	heard := heardIn(o.sound)
	sound := make(sounds.PCM, 0, sounds.Channels*len(heard))
	for _, v := range heard {
		sound = append(sound, float32(v), float32(v))
	}
	loudness, peak := sounds.Loudness(sound), max(slices.Max(heard), -slices.Min(heard))
	o.t.Logf("%.1f s of speech at %.1f LUFS, peak %.2f", seconds(heard), loudness, peak)
	if math.Abs(loudness-sounds.SpeechLoudness) > 2 || peak > 0.9 {
		o.t.Errorf("speech has %.1f LUFS and a peak of %.2f, want %.0f LUFS and at most 0.9", loudness, peak, sounds.SpeechLoudness)
	}
}
