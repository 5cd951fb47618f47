package outputs

import "testing"

func TestTheUsualOutputIsTheFirstThatPlayedUntilAnotherIsConfirmed(t *testing.T) {
	data := t.TempDir()
	for _, step := range []struct {
		name, current string
		hasPlayed     bool
		want          string
	}{
		{"it starts while the television is off", "Socket", false, ""},
		{"the first call", "Television", true, "Television"},
		{"the television sleeps", "Socket", true, "Television"},
		{"there is no output", "", true, "Television"},
	} {
		if got := OpenUsual(data).Learn(step.current, step.hasPlayed); got != step.want {
			t.Errorf("%s: got %q, want %q", step.name, got, step.want)
		}
	}

	if err := OpenUsual(data).Set("Amplifier"); err != nil {
		t.Fatal(err)
	}
	if got := OpenUsual(data).Learn("Television", true); got != "Amplifier" {
		t.Errorf("got %q, want the confirmed output", got)
	}
}
