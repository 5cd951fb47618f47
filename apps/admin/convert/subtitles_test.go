package convert

import (
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"

	"okienko/office/signage"
	"okienko/test/kit/suite"
)

const srt = "1\n00:00:00,200 --> 00:00:01,500\nŚwięto plonów,\ndzieci <7 lat są gośćmi\n\n2\n00:00:02,000 --> 00:01:03,040\n2027\n"

var srtCues = []signage.Cue{{From: 200, Until: 1500, Text: "Święto plonów,\ndzieci <7 lat są gośćmi"}, {From: 2000, Until: 63_040, Text: "2027"}}

func TestSubtitlesAsPeopleSaveThem(t *testing.T) {
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(srt) }
	for name, text := range map[string]string{
		"Notepad":          "\ufeff" + with("\n", "\r\n"),
		"UTF-16":           must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(srt)),
		"no empty lines":   with("\n\n", "\n"),
		"many empty lines": with("\n", " \n\n"),
		"no numbers":       with("1\n", "", "2\n", ""),
		"typed in Word":    with("-->", "–>", ",200", ".2", ",000", ""),
		"styled":           with("Święto", `{\an8}<font color="red"><I>Święto</I></font>`, "01,500", "01,500 X1:10 X2:90"),
		"from a time line": with("\n00:", "\n01:", "> 00:", "> 01:"),
		"WebVTT": "WEBVTT\nKind: captions\n\nSTYLE\n::cue { color: red }\n\nwstęp\n00:00.200 --> 00:01.500 align:start line:0%\n" +
			"<v Wójt>Święto<00:00:00.900><c.big> plonów,</c>\ndzieci &lt;7&nbsp;lat są gośćmi\n\nNOTE sprawdzić\nrok\n\nkoniec\n00:02.000 --> 01:03.040\n2027",
	} {
		if got := imported(t, []byte(text)); !slices.Equal(got.Subtitles, srtCues) || got.Kind != "" || notes(got) != "" {
			t.Errorf("%s: got %+v and notes %q, want %+v and no notes", name, got.Subtitles, notes(got), srtCues)
		}
	}
}

func TestAWrongTimeIsNotedAndNotShown(t *testing.T) {
	for _, wrong := range []string{"00:00:01,000", "00:O1:03,040"} {
		if got := imported(t, []byte(strings.Replace(srt, "00:01:03,040", wrong, 1))); !slices.Equal(got.Subtitles, srtCues[:1]) || notes(got) != "unread_subtitle" {
			t.Errorf("%s: got %+v and notes %q, want the first cue and the note on an unread one", wrong, got.Subtitles, notes(got))
		}
	}
	_, err := Import(t.Context(), save(t, "a.srt", []byte("{1}{50}Tak, to\n{51}{99}Nie, to")), time.UTC, nil)
	refused(t, err, "a.srt", noSubtitles)
}

func TestALongSubtitleIsDivided(t *testing.T) {
	got := imported(t, []byte("0:00:00 --> 0:00:10\n"+strings.Repeat("żółć ", 40))).Subtitles
	half := strings.TrimSpace(strings.Repeat("żółć ", 20))
	if want := []signage.Cue{{From: 0, Until: 4974, Text: half}, {From: 4974, Until: 10_000, Text: half}}; !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestAFilmsPolishSubtitlesAreTakenOut(t *testing.T) {
	suite.System(t, "ffmpeg")
	track := func(text string) string {
		return save(t, "a.srt", []byte("1\n00:00:00,200 --> 00:00:00,800\n"+text+"\n"))
	}
	_, got := opened(t, made(t, "-f", "lavfi", "-i", "color=s=32x32:d=1", "-i", track("Hello"), "-i", track("<i>Cześć</i>"),
		"-map", "0", "-map", "1", "-map", "2", "-c:v", "mpeg4", "-c:s", "mov_text", "-metadata:s:s:1", "language=pol", "-f", "mp4"))
	if !slices.Equal(got.Subtitles, []signage.Cue{{From: 200, Until: 800, Text: "Cześć"}}) || notes(got) != "" {
		t.Errorf("got %+v and notes %q, want one cue from 200 to 800 ms and no notes", got.Subtitles, notes(got))
	}
}

func FuzzSubtitles(f *testing.F) {
	f.Add([]byte(srt))
	f.Fuzz(func(t *testing.T, data []byte) {
		got, _ := readSubtitles(data, "")
		for _, c := range got.Subtitles {
			if c.From < 0 || c.From >= c.Until || c.Text == "" || !utf8.ValidString(c.Text) || utf8.RuneCountInString(c.Text) > signage.MaxCell {
				t.Errorf("got a cue past the limits: %+v", c)
			}
		}
	})
}
