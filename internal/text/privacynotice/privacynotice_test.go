package privacynotice

import (
	"strings"
	"testing"

	"okienko/office/plan"
)

func TestThePlainTextHasTheOfficesFactsAndNoMarkup(t *testing.T) {
	facts := Facts{Phone: "22 100 20 30", Texts: true}
	facts.Controller = "Wójt <Gminy> & Rada"
	facts.OfficerEmail = "iod@gmina.example"

	for _, lang := range plan.Languages("") {
		paragraphs, err := Paragraphs(facts, lang)
		if err != nil {
			t.Fatal(err)
		}

		var text string
		for _, p := range paragraphs {
			text += p.Text + "\n"
		}
		for _, want := range []string{": Wójt <Gminy> & Rada, 22 100 20 30", "iod@gmina.example", "• SMSAPI"} {
			if !strings.Contains(text, want) {
				t.Errorf("%s: got\n%s\nwant %q in it", lang, text, want)
			}
		}
		if strings.Count(text, "<") != 1 || paragraphs[0].IsHeading || !paragraphs[1].IsHeading {
			t.Errorf("%s: got\n%s\nwant no markup, and a heading after the first paragraph", lang, text)
		}
	}
}
