package pastetext

import "strings"

// A notice often reaches the editor in a mail: "Dzień dobry, proszę o zamieszczenie ogłoszenia: …
// Pozdrawiam". This file separates the notice from the greeting, the request and the closing around
// it, together called the mail's frame. The expressions that find them are in mail_patterns.go.

// cutMailFrame divides a mail into the words to its recipient, the notice that it carries, and its
// sender's closing. The first and the last are empty if the text has none.
func cutMailFrame(text string) (opening, notice, closing string) {
	text += "\n" // a greeting must be followed by something
	opening = mailOpening.FindString(text)
	notice = strings.TrimSpace(text[len(opening):])

	if end, found := findEnding(notice); found && !end.belongsToNotice(opening != "") {
		notice, closing = notice[:end.from], notice[end.from:]
	}
	return strings.TrimSpace(opening), strings.TrimSpace(notice), strings.TrimSpace(closing)
}

// ending is the end of a text that looks like a mail's closing.
type ending struct {
	from      int    // where it begins, in bytes
	regards   string // such as "Pozdrawiam" (best wishes)
	signature string // all that follows the regards
	isMidLine bool   // it follows a sentence on the same line
}

func findEnding(text string) (ending, bool) {
	at := mailClosing.FindStringSubmatchIndex(text)
	if at == nil {
		return ending{}, false
	}

	regardsFrom, regardsTo, signatureFrom := at[2], at[3], at[4]
	return ending{
		from:      regardsFrom,
		regards:   text[regardsFrom:regardsTo],
		signature: text[signatureFrom:],
		isMidLine: strings.HasSuffix(text[:regardsFrom], " "),
	}, true
}

// belongsToNotice reports whether an ending is meant for the notice's readers, and so must stay.
// opensAsMail says whether the text begins with a mail's greeting or request.
func (e ending) belongsToNotice(opensAsMail bool) bool {
	if saysMore := postscript.MatchString(e.signature) || hasDate(e.signature); saysMore {
		return true
	}

	// "Pozdr…" is the informal closing, and "Z poważaniem" (yours faithfully) is formal.
	isFormal := !strings.Contains(strings.ToLower(e.regards), "pozdr")
	isByOfficial := official.MatchString(e.signature)
	if opensAsMail {
		return isFormal && isByOfficial
	}

	isCourtesy := e.isMidLine && e.signature == "" // "Do zobaczenia. Pozdrawiamy!"
	return isFormal || isByOfficial || isCourtesy
}

// WithoutMailBoilerplate returns a text without a mail's greeting, request and closing, and reports
// whether it had any.
func WithoutMailBoilerplate(text string) (notice string, found bool) {
	opening, notice, closing := cutMailFrame(text)
	if opening == "" && closing == "" {
		return notice, false
	}
	notice, _ = WithoutPostBoilerplate(notice) // a bare "Dzień dobry," goes with the signature
	return notice, true
}
