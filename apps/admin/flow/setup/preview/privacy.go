package preview

import (
	"cmp"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/privacynotice"
	"okienko/internal/ui/page"
)

// PrivacyNotice returns the privacy notice as the web pages would show it under the plan.
func (v Previewer) PrivacyNotice() (blocks []page.Block) {
	paragraphs, err := privacynotice.Paragraphs(v.privacyFacts(), v.Lang)
	if err != nil {
		return []page.Block{{Kind: page.Note, Severity: page.Warning, Text: phrase.Literal(err.Error())}}
	}

	for _, p := range paragraphs {
		block := page.Block{Kind: page.Body, Text: phrase.Literal(p.Text)}
		if p.IsHeading {
			block.Kind = page.Lead
		}
		blocks = append(blocks, block)
	}
	return blocks
}

func (v Previewer) privacyFacts() privacynotice.Facts {
	facts := privacynotice.Facts{
		Privacy: v.Office.Privacy,
		Mails:   v.Office.SendsMail,
		Texts:   v.Office.SendsSMS,
		Pushes:  strings.HasPrefix(v.Plan.WebAddress(), "https://"), // browsers allow notifications only then
		Abroad:  v.Plan.Abroad(),
	}
	facts.Privacy.Privacy = v.Plan.Notice()
	facts.Controller = cmp.Or(facts.Controller, v.Plan.Name.In(v.Lang))
	if len(v.Plan.Sites) > 0 {
		facts.Phone = v.Plan.Sites[0].Phone
	}
	return facts
}
