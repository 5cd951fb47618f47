package pastetext

import "regexp"

// These expressions find the frame of a mail that carries a notice: the greeting and the request above
// the notice, and the closing below it. The constants are fragments, and each is built from those
// above it. mail.go decides what to do with a match. To add a wording, extend the smallest fragment
// that it belongs to, and add an example to mail_test.go.

const (
	// hello matches a greeting, such as "Dzień dobry".
	hello = `(?i:dzień dobry|witam|witaj|cześć|hej|hello|hi|dear|добрий день|доброго дня|вітаю)`

	// toPerson matches "Dzień dobry Pani Aniu,", "Panie Marku," and "Cześć Aniu!".
	toPerson = `(?:(?:` + hello + `,? |(?i:szanown[ay]) )?(?:[Pp]ani|[Pp]anie|[Пп]ані|[Пп]ане) \p{Lu}\p{Ll}*[uoiaeyłюеоа]|` +
		`(?:Cześć|Hej|Witaj|Hi|Hello),? \p{Lu}\p{Ll}+)`

	// ask matches the start of a request, such as "uprzejmie proszę o " or "czy może Pani ".
	ask = `(?:(?:bardzo|uprzejmie) )?(?:proszę|poproszę|prosimy|(?:mam |zwracam(?:y)? się z )?(?:uprzejm[aą] )?prośb[aą]|` +
		`czy (?:może|mogą|mogłaby|mógłby|mogliby|możesz|można)(?: pani?| państwo)?|please|could you|прошу|будь ласка,?)(?: uprzejmie)?(?: o)?(?: pilne| pilną)? `

	// toPublish matches a request such as "proszę o wrzucenie". Its verb needs an object, since
	// notices too ask residents to put or add something.
	toPublish = ask + `(?:wrzuc|umie[śs]|zamie[śs]|opublik|publikac|wyświetl|wstaw|doda|put|post|publish|розміст|опубліку)\pL*`

	// publishing matches what only an editor is asked to do, such as "zamieszczenie" or
	// "opublikować".
	publishing = `(?:zamieszczeni[ea]|zamieścić|opublikowa(?:ć|ni[ea])|publikacj[ęi]|wyświetl(?:ić|eni[ea])|publish|опублікувати|` +
		`podanie do (?:publicznej )?wiadomości|(?:przekazanie|przekazać) mieszkańcom|(?:poinformowanie|poinformować) mieszkańców)`

	// sends matches "W załączeniu przesyłam komunikat".
	sends = `(?:w załączeniu |poniżej )?(?:prze|pod)syłam(?:y)?` + whatAndWhere + `+`

	// whatAndWhere matches the words of a request that say nothing of the notice's matter.
	whatAndWhere = `(?: (?:to|na|w|nasz\pL*|państwa|ekran\pL*|telewizor\pL*|stron\pL*|tablic\pL*|internetow\pL+|urzęd\pL+|gminy|miasta|i|holu|poniższ\pL*|następując\pL+|tak\pL+|t[eę]n?|` +
		`ogłosze(?:ni\pL|ń)|komunikat\pL?|informacj\pL|tekst\pL?|this|on|the|screens?|notice|following|на|екран\pL*|оголошення))`

	// ofNotice matches " informacji o zbiórce opon:", up to the colon that the notice follows.
	ofNotice = `[^\n\d.:,]{0,60}(?:ekran|ogłoszeni|komunikat|informacj)[^\n\d.:,]{0,60}:`

	// endOfRequest matches what separates a request from the notice.
	endOfRequest = `(?:, że |[:.!?]+|,?\n)`

	// request matches a whole request, such as "Proszę o zamieszczenie ogłoszenia:".
	request = `(?i:` + toPublish + `(?:` + whatAndWhere + `+` + endOfRequest + `|[^\n\d.:]{0,60}(?:ekran|ogłoszeni|komunikat)[^\n\d.:]{0,60}:\n)|` +
		`(?:` + ask + `|` + sends + ` (?:do|z (?:uprzejmą )?prośbą o) )` + publishing + `(?:` + whatAndWhere + `*` + endOfRequest + `|` + ofNotice + `))`

	// requestAfterHello matches a request that only its greeting shows to be a mail's.
	requestAfterHello = `(?i:` + ask + `(?:wrzuc(?:ić|enie)|umie(?:ścić|szczenie)|wstawi(?:ć|enie)|udostępni(?:ć|enie)):|` + sends + `:)`

	// mailGreeting matches a greeting with its punctuation, such as "Dzień dobry Państwu, ".
	mailGreeting = `(?:` + toPerson + `|` + hello + `(?: serdecznie| Państwa| Państwu)?|Szanowni Państwo)[,!.]*\s+`
	thanks       = `(?:z góry )?(?:dziękuję|dziękujemy|dzięki)`

	// regards matches a closing, such as "Dziękuję i pozdrawiam" or "Z poważaniem".
	regards = `(?i:(?:` + thanks + `(?: i |[,.!]?\s+))?(?:(?:serdecznie )?pozdrawiam(?:y)?(?: serdecznie)?|pozdrowienia|pozdr\.?|z poważaniem|` +
		`z wyrazami szacunku|(?:best |kind )?regards|з повагою)|z góry dziękuję)`

	// sender matches a name on the line of the regards, and what follows its comma:
	// "Jan Wrona, ZGK, tel. 12".
	sender = `(?:(?: [-–—])?(?: \p{Lu}[\pL.-]+){1,4}(?:(?:, | \()[^\n,!?]{1,40}){0,3})?`
)

var (
	// mailOpening matches a greeting to one person, a request to publish, or both.
	mailOpening = regexp.MustCompile(`^(?:(?:` + mailGreeting + `)?` + request + `|` + mailGreeting + requestAfterHello + `|` + toPerson + `(?:[,!]+|\.?\n))\s*`)

	// mailClosing captures a sender's last words, and the signature with a few short lines after
	// it. The last words begin a line or a sentence.
	mailClosing = regexp.MustCompile(`(?:^|\n|[.!?] )(` + regards + `)[,.!]?(` + sender + `(?:\n+[^\n]{1,60}){0,6})$`)

	// official matches the post of someone who may sign the notice itself, such as "Wójt".
	official = regexp.MustCompile(`(?i)wójt|burmistrz|prezydent|starost|sołtys|dyrektor|kierowni|przewodnicząc|sekretarz|mayor|голова`)

	// postscript matches a line that begins with "PS".
	postscript = regexp.MustCompile(`\nP\.? ?S\b`)
)
