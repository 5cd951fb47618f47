package signin_test

import (
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/ui/signin"
)

// entersWithoutContact enters a PIN some time after the contact was lost, at noon.
func entersWithoutContact(after time.Duration) (signin.Model, []signin.Intent) {
	m := window("zofia").Tick(noon, false).Tick(noon.Add(after), false)
	m, intents, _ := does(m, signin.Chose{Person: "zofia"}, signin.PINTyped{Digits: "735281"}, signin.Enter{})
	return m, intents
}

func ticks(m signin.Model, after time.Duration, inContact bool) (signin.Model, []signin.Intent) {
	tick := feed.Tick{Now: noon.Add(after)}
	m, intents, _ := does(m.Tick(tick.Now, inContact), tick, tick)
	return m, intents
}

func TestAPINOutlastsAShortLossOfContact(t *testing.T) {
	m, atOnce := entersWithoutContact(time.Second)
	m, later := ticks(m, 8*time.Second, false)
	if len(atOnce)+len(later) > 0 || !m.IsBusy() || m.Status().Warn {
		t.Fatalf("it asks for %v and %v, and says %+v; want it to wait", atOnce, later, m.Status())
	}
	_, intents := ticks(m, 9*time.Second, true)
	if len(intents) != 1 {
		t.Fatalf("it asks for %v, want one proof", intents)
	}
	if p := intents[0].(signin.Prove); p.Digits != "735281" || p.Offline {
		t.Errorf("it asks for %+v, want the office to check the typed PIN", p)
	}
}

func TestTheFirstPINWaitsForTheOfficeToStart(t *testing.T) {
	for name, start := range map[string]time.Duration{
		"a slow start":                  -time.Minute,
		"a first tick by a wrong clock": time.Hour,
	} {
		m, _ := ticks(justStarted(), start, false)
		m, _ = ticks(m.WithState(officeWithPINs("zofia"), noon), time.Second, false)
		m, _, _ = does(m, signin.Chose{Person: "zofia"}, signin.PINTyped{Digits: "735281"}, signin.Enter{})

		if _, intents := ticks(m, 4*time.Second, true); len(intents) != 1 {
			t.Errorf("after %s, it asks for %v, want one proof", name, intents)
		}
		if m, _ := ticks(m, 11*time.Second, false); m.DigitCount() > 0 {
			t.Errorf("after %s, it keeps %d digits through an outage, want none", name, m.DigitCount())
		}
	}
}

func TestAPINIsNotKeptThroughAnOutage(t *testing.T) {
	held, _ := entersWithoutContact(time.Second)
	waited, _ := ticks(held, 10*time.Second, false)
	late, _ := entersWithoutContact(10 * time.Second)
	for _, m := range []signin.Model{waited, late} {
		if says := m.Status(); m.DigitCount() > 0 || !says.Warn || says.Texts[0].Key != "pin.no_office" {
			t.Errorf("it keeps %d digits and says %+v, want none and pin.no_office", m.DigitCount(), says)
		}
	}
	if m, intents := ticks(held, time.Hour, true); len(intents) > 0 || m.DigitCount() > 0 {
		t.Errorf("a computer that has slept asks for %v and keeps %d digits, want neither", intents, m.DigitCount())
	}
}

func TestADroppedPINIsAskedForOnceTheOfficeAnswers(t *testing.T) {
	says := func(m signin.Model) string {
		if texts := m.Status().Texts; len(texts) > 0 {
			return texts[0].Key
		}
		return ""
	}

	held, _ := entersWithoutContact(time.Second)
	refused, _ := entersWithoutContact(time.Minute)
	for name, m := range map[string]signin.Model{"held": held, "refused": refused} {
		m, _ = ticks(m, 2*time.Minute, true)
		m, _ = ticks(m, 3*time.Minute, true)
		if got := says(m); got != "pin.office_back" {
			t.Errorf("after a %s PIN it says %q, want pin.office_back", name, got)
		}
		if lost, _ := ticks(m, 4*time.Minute, false); says(lost) != "" {
			t.Errorf("after a %s PIN and another outage it says %q, want nothing", name, says(lost))
		}
		if typing, _, _ := does(m, signin.Digit{Rune: '7'}); says(typing) != "" {
			t.Errorf("after a %s PIN and a new digit it says %q, want nothing", name, says(typing))
		}
	}
}
