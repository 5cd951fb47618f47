package config

import (
	"strings"
	"testing"
)

func TestALimitOnComingEarlyKeepsItsMeaningInTheFile(t *testing.T) {
	for _, c := range []struct {
		minutes             int
		limitEarly, isLimit bool
		written, omitted    string
	}{
		{30, false, false, "", "early"}, // the previous release reads these two files too
		{15, false, true, "early_minutes: 15", "limit_early"},
		{30, true, true, "early_minutes: 30\n  limit_early: true", "early_minutes: 20"},
	} {
		p := read1(t, "testdata/office/ok-full.yaml")
		p.Rules.EarlyMinutes, p.Rules.LimitEarly = c.minutes, c.limitEarly
		text := FormatOffice(p)
		if !strings.Contains(string(text), c.written) || strings.Contains(string(text), c.omitted) {
			t.Errorf("%+v is written as\n%s", c, text)
		}
		got, err := readOffice("office.yaml", text)
		if err != nil || got.Rules.Filled() != p.Rules.Filled() || got.Rules.LimitsEarly() != c.isLimit {
			t.Errorf("%+v is read as %+v, %v", c, got.Rules, err)
		}
	}
}

func TestWrittenMinutesAreALimit(t *testing.T) {
	p := read1(t, "testdata/office/ok-full.yaml")
	text := string(FormatOffice(p))

	for flag, isLimit := range map[string]bool{"": true, "limit_early: true": true, "limit_early: false": false} {
		got, err := readOffice("office.yaml", []byte(strings.Replace(text, "limit_early: true", flag, 1)))
		if err != nil || got.Rules.EarlyMinutes != 30 || got.Rules.LimitsEarly() != isLimit {
			t.Errorf("30 minutes with %q are read as %+v (%v), want a limit: %t", flag, got.Rules, err, isLimit)
		}
	}
}
