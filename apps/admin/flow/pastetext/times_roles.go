package pastetext

import (
	"regexp"
	"slices"
	"strings"

	"okienko/internal/text/timescan"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// A role is what a mention (days that the text names, placed in the calendar) means for how long
// the text is shown. The words around the mention decide it.
type role int

const (
	noRole  role = iota // past, replaced, or the date of a document
	unsure              // it may be to come, but nobody can tell when
	reached             // the text must still be shown on that day, but does not end with it: a beginning, for example
	lastDay             // a deadline, or one of several days
	event               // the day or days on which something takes place
)

// These match the words before a date and its lead, in lower case.
var (
	// ofDocument matches the words before the date of a document or a birth: "dodano: ", "ur. ".
	ofDocument = regexp.MustCompile(`(?:^|\PL)(?:sprzed|dated|dodano|opublikowano|publikacji|wydania|stan|ur\.|urodz\pL+|utworzono|otrzyman\pL+|wydan(?:ym|ego|ej)):? ?$`)

	// ofReplaced matches the words before a date that no longer applies: "zamiast ".
	ofReplaced = regexp.MustCompile(`(?:^|\PL)(?:zamiast|a nie|instead of|замість|za (?:\pL+ ){1,4}przypadając\pL+|(?:poprzedni|stary|pierwotny) termin):? ?$`)

	// ofPlanned matches the words before a date that may have been moved: "planowane pierwotnie ".
	ofPlanned = regexp.MustCompile(`(?:planowan|wyznaczon|zapowiadan|zapowiedzian|zwołan|zarządzon|przewidzian|odbyć)\pL*(?: się| pierwotnie| wcześniej)? $`)

	// ofEnd matches the words before a deadline: "najpóźniej ".
	ofEnd = regexp.MustCompile(`(?:najpóźniej|nie później niż|mija|upływa) $`)

	// ofMove matches the words before a new date: "przełożone ", "odbędzie się ".
	ofMove = regexp.MustCompile(`(?:odbęd(?:zie|ą) się(?: wcześniej| później| już)?,?|(?:przeniesion|przełożon|przesunięt|przenosi|przekłada)\pL*|nowy termin(?: to)?:?) $`)

	// ofMakeUp matches the words before a day that is worked in place of a day off: "w zamian za…".
	ofMakeUp = regexp.MustCompile(`(?:odpracow|odrabia|odrobi|w zamian|in lieu|made up|відпрац)[^.\d]*$`)

	// ofUrging matches the "już" of "zapisz się już dziś".
	ofUrging = regexp.MustCompile(`(?:^|\PL)(?:już|jeszcze|вже) $`)
)

// These match the words after a date or a duration, in lower case.
var (
	// ofLastYear matches " ubiegłego roku".
	ofLastYear = regexp.MustCompile(`^ (?:ubiegłego|zeszłego|ub\.)`)

	// closedThen matches " urząd będzie nieczynny".
	closedThen = regexp.MustCompile(`^[^.,\d]*(?:` + closure.String() + `)`)

	// countedBack matches a duration that does not run from now: " temu", " w tygodniu".
	countedBack = regexp.MustCompile(`^ (?:przed|temu|wcześniej|w tygodniu|na dobę|dziennie|tygodniowo|ago|before)`)

	// countedFromEnd matches the " od zakończenia" of "14 dni od zakończenia".
	countedFromEnd = regexp.MustCompile(`^ (?:od|po) `)
)

// These match the sentence around a date, in lower case.
var (
	// deadline matches a sentence about a last day: "termin płatności mija".
	deadline = regexp.MustCompile(`mija|upływa|termin\pL* (?:płatności|zapłaty|składania|zgłosz|nadsyłania)|deadline|przedłuż|wydłuż|` +
		`wyniki|wyników|zakończeni[ae]:|zakończy się|rozstrzygni|otwarcie ofert`)

	// begins matches a sentence about a start: "rusza", "wchodzi w życie".
	begins = regexp.MustCompile(`rusz[ay]|startuj|w życie|obowiąz(?:uj|yw)|zaczyn|zaczn|rozpocz|zmieni|wznow|wznaw`)

	// longMatter matches what lasts beyond its first day, such as "remont", so that even a date
	// with an hour only begins it.
	longMatter = regexp.MustCompile(`remont|prac[e ]|budow|roboty|nabór|kurs|zapisy|sezon|utrudni|konsultacj|sprzedaż|cykl|rekrutac|organizacj`)

	// closesRoad matches a closure that may last, unless the sentence has its hours.
	closesRoad = regexp.MustCompile(`(?:zostan\pL+ zamknię|zamkni[eą]|zamykamy)\pL* (?:\pL+ ){0,3}(?:most|ul\.|ulic|drog|przejazd|odcin|wiadukt)|zostanie wprowadzon`)

	// finishes matches "prace potrwają", "koniec".
	finishes = regexp.MustCompile(`zakończ|koniec|potrwa|gotow|oddan`)

	// moves matches "przełożono", "zmiana terminu".
	moves = regexp.MustCompile(`przeniesi|przełoż|przesun|przenosi|przekłada|przedłuż|wydłuż|zmi(?:an|en)\pL+ termin|termin\pL* (?:\pL+ ){0,3}zmi(?:an|en)`)

	// lasts matches "naprawa zajmie", "trwa".
	lasts = regexp.MustCompile(`trwa|zajmie|zajmą|okres|last|take|трива`)

	// signUps matches "zapisy", "zgłoszenia", "bilety".
	signUps = regexp.MustCompile(`zapis|zgłosz|zgłasz|rejestrac|bilet`)

	// closure matches "nieczynny", "dzień wolny".
	closure = regexp.MustCompile(`nieczynn|woln[eya]|zamknię|closed`)

	// openingHours matches a sentence about an office's hours: "biuro jest czynne".
	openingHours = regexp.MustCompile(`czynn|przyjm|w godzinach pracy|biur|kas[aiy]|sekretaria|pokoj|open`)

	// atNight matches "w nocy".
	atNight = regexp.MustCompile(`w nocy|nocą|godzinach nocnych|night|вночі`)

	// admission matches signUps, and also "wejściówki" and "rezerwacja".
	admission = regexp.MustCompile(signUps.String() + `|wejściów|zaprosze|rezerwac`)

	// unsettled matches a date that may change: "wstępny termin", "prawdopodobnie".
	unsettled = regexp.MustCompile(`(?:wstępn|orientacyjn|przybliżon)\pL+ (?:\pL+ )?(?:termin|dat)|wstępnie|orientacyjnie|prawdopodobnie|tentativ|probably|орієнтовно`)

	// holdsOn matches a sentence about how things will be for some time: "kasa będzie pracować".
	holdsOn = regexp.MustCompile(`(?:^|\PL)będ(?:zie|ą)|pracuj|obowiązuj|nastąpi\pL* zmian|zmieni`)

	// pastEvent matches a sentence about a past event: "odbył się".
	pastEvent = regexp.MustCompile(`odbył|miał[aoy]? miejsce`)

	// looksPast matches a verb in the past tense. It also matches "zaplanowano", so it is only a
	// reason for doubt.
	looksPast = regexp.MustCompile(`\pL{2}(?:ono|ano|ęto|liśmy|[aiyąę]ł[aoy]?|szło)(?:\PL|$)`)

	// pastReport matches a report of what has happened: "znaleziono".
	pastReport = regexp.MustCompile(`\pL{2}(?:iono|zono|sano|wano|liśmy|nął|nęła|szło)(?:\PL|$)`)

	// stillAhead matches a sentence whose "today" is still to come, such as "dziś urząd jest
	// nieczynny". In other sentences the word means "nowadays".
	stillAhead = regexp.MustCompile(`czynn|zamknię|odwołan|będ|nastąpi |brak|nie ma |przerw|zapraszamy|mija|upływa|closed|cancel|will |зачинен|не працю|буде`)
)

// nearDays is how far ahead a day is taken for a coming one, even if its words suggest the past.
const nearDays = 45

// roleOf returns the role of mention i. The cases first rule out the days that do not count, and
// the first case that applies wins. A date without a year has been placed in the coming months, so
// several cases look for signs that it is really a past one.
func (r *reader) roleOf(i int) role {
	m := r.mentions[i]
	opening := m.opening()
	lead := before(r.text, m.WithLead().From)
	sentence := sentenceAround(r.text, m.Span)
	isNear := r.today.DaysUntil(m.last) <= nearDays
	isAfterZ := (opening.Preposition == "z" || opening.Preposition == "ze") && strings.Count(m.shape, "D") == 1 // one day after "z" (of, from): "z 12 marca"

	switch {
	case m.last.Before(r.today) && m.hasYear && m.isMistaken && !looksPast.MatchString(sentence):
		return unsure // the year may be mistyped, as often happens in January
	case m.last.Before(r.today) || ofLastYear.MatchString(after(r.text, m.To)):
		return noRole // it has passed
	case ofDocument.MatchString(lead) && !m.isRange || opening.Preposition == "za" || r.isDayOfWriting(m):
		return noRole // it dates a document or this text, or follows "za" (for, in lieu of)
	case ofReplaced.MatchString(lead),
		(isAfterZ || ofPlanned.MatchString(lead) || cancellation.MatchString(sentence)) && r.isMoved(i):
		return noRole // another date replaces it
	case isAfterZ && (!isNear || m.last == r.today):
		return noRole // "the resolution of 12 March"; a near day may be "the classes of 5 December are cancelled"
	case m.Kind == timescan.Month && !m.isRange && !opening.IsUntil() && !opening.IsWhole:
		return r.roleOfMonth(m, sentence)
	case !m.hasYear && !isNear && pastEvent.MatchString(sentence):
		return noRole // the sentence says that it took place
	case m.isFar && !m.isRange && (opening.IsFrom() || looksPast.MatchString(sentence) && !opening.IsUntil()):
		return noRole // a far day without a year, after "since" or with a past tense
	case m.isFar || m.isMistaken || r.mayBeHour(m) || !m.hasYear && r.isLikelyLastYears(m, sentence):
		return unsure
	case m.Kind == timescan.NearDay && m.last == r.today && !r.isLaterToday(m):
		return noRole // a "today" that announces nothing
	case isAfterZ || m.Kind == timescan.Feast || pastEvent.MatchString(sentence):
		return reached
	}
	return r.roleOfComing(m, lead, sentence)
}

// roleOfComing returns the role of a coming day: reached for a beginning, lastDay for a deadline,
// and otherwise event.
func (r *reader) roleOfComing(m mention, lead, sentence string) role {
	opening := m.opening()
	isEnd := opening.IsUntil() || ofEnd.MatchString(lead)
	isDeadline := isEnd || deadline.MatchString(sentence)
	isBeginning := opening.IsFrom() && !isEnd || !isDeadline && onlyBegins(m, sentence)
	isBound := opening.Preposition == "po" || opening.Preposition == "przed"

	switch {
	case isBound || isBeginning && !m.isRange:
		return reached
	case isDeadline && !m.isRange || r.isMakeUpDay(m) || unsettled.MatchString(sentence):
		return lastDay
	}
	return event
}

// beginsWithoutEnd reports whether the text's first coming day begins something whose end it never
// names. Its later days are then only things that happen meanwhile. A day on which signing up
// begins leads to its event.
func (r *reader) beginsWithoutEnd() bool {
	if len(r.coming) == 0 {
		return false
	}
	first := r.coming[0]
	sentence := sentenceAround(r.text, first.Span)
	isBeginning := first.opening().IsFrom() || onlyBegins(first, sentence)
	if !isBeginning || first.isRange || admission.MatchString(sentence) {
		return false
	}

	return !slices.ContainsFunc(r.coming, func(m mention) bool {
		sentence := sentenceAround(r.text, m.Span)
		return m.opening().IsUntil() || deadline.MatchString(sentence) || finishes.MatchString(sentence)
	})
}

// onlyBegins reports whether a sentence tells of something that begins on its day, and goes on.
// sentence must come from sentenceAround, which leaves out the mention itself, so that no hour is
// counted twice. Two hours are taken for a beginning and an end. One hour suggests a single event,
// unless the matter is a long one, such as roadworks.
func onlyBegins(m mention, sentence string) bool {
	clocks := len(m.clocks) + len(clocksIn(sentence))
	if clocks >= 2 {
		return false
	}
	return begins.MatchString(sentence) && (clocks == 0 || longMatter.MatchString(sentence)) || closesRoad.MatchString(sentence)
}

// mayBeHour reports whether a day that lies months ahead could as well be a time, as in "wyjazd 7.05".
func (r *reader) mayBeHour(m mention) bool {
	p := m.Parts[0]
	isRoundTime := p.Day < 24 && p.Month%5 == 0 // read as hours and minutes
	return isBareFigures(m.Match) && p.Preposition == "" && isRoundTime && r.today.DaysUntil(m.last) > 2*nearDays
}

// roleOfMonth returns the role of a month alone, as in "w grudniu" (in December) and "od stycznia"
// (from January). Normally the text must outlast the month. The month does not count if it is far
// off, may have passed, or if a date or a list's last row in that month says the same more exactly.
// But if the month's own sentence says how things will be (fillsMonth), a single date is just one
// of its days, and only a range or a deadline replaces it.
func (r *reader) roleOfMonth(m mention, sentence string) role {
	isInMonth := func(day calendar.Date) bool { return day.Year == m.last.Year && day.Month == m.last.Month }
	leadsToDates := hasDate(sentence) || strings.HasSuffix(strings.TrimSpace(sentence), ":")
	fillsMonth := holdsOn.MatchString(sentence) && !leadsToDates

	isNamedExactly := isInMonth(r.lastRow) || slices.ContainsFunc(r.mentions, func(other mention) bool {
		hasEnd := other.isRange || other.opening().IsUntil()
		return other.Kind == timescan.Date && isInMonth(other.last) && (hasEnd || !fillsMonth)
	})

	mayBePast := !m.hasYear && r.today.DaysUntil(m.last) > 2*nearDays && looksPast.MatchString(sentence)
	if m.isFar || isNamedExactly || mayBePast {
		return noRole
	}
	return reached
}

// isLikelyLastYears reports whether a day that lies months ahead stands in a sentence about the past.
func (r *reader) isLikelyLastYears(m mention, sentence string) bool {
	const minDaysAhead = 120
	return r.today.DaysUntil(m.first) > minDaysAhead && looksPast.MatchString(sentence)
}

// isMoved reports whether the mention after mention i is its new date.
func (r *reader) isMoved(i int) bool {
	if i+1 == len(r.mentions) {
		return false
	}
	next := r.mentions[i+1]
	isPlainDay := !next.opening().IsUntil() && !next.opening().IsFrom() && next.Kind != timescan.Month

	between := r.text[r.mentions[i].To:next.WithLead().From]
	_, laterSentence := cutSentence(strings.ReplaceAll(between, "\n", " ") + "A") // "A" stands for the next word
	lead := before(r.text, next.WithLead().From)

	// "Odbędzie się" may tell of another event, if a sentence or a clause has ended before it.
	isSameMatter := laterSentence == "" && len(strings.Fields(between)) <= 4 && !strings.Contains(between, " a ")
	isCalledMove := moves.MatchString(lead) || strings.Contains(lead, "nowy termin")
	return isPlainDay && len(between) <= contextBytes && ofMove.MatchString(lead) && (isSameMatter || isCalledMove)
}

// withoutOldDate leaves out the first date of "przełożono z 4 na 18 grudnia".
func (r *reader) withoutOldDate(match timescan.Match) timescan.Match {
	onto := slices.IndexFunc(match.Parts, func(p timescan.Part) bool { return p.Link == timescan.Onto })
	sentence := sentenceAround(r.text, match.Span)
	isMove := moves.MatchString(before(r.text, match.From)) || moves.MatchString(sentence)
	if onto < 0 || !isMove || crossesMidnight(match) || atNight.MatchString(sentence) {
		return match
	}

	moved := match
	moved.Parts = match.Parts[onto:]
	moved.From = match.Parts[onto].From
	if len(moved.PartsOfKind(timescan.Date))+len(moved.PartsOfKind(timescan.NearDay)) == 0 {
		return match
	}
	return moved
}

// isDayOfWriting reports whether a mention dates the text itself.
func (r *reader) isDayOfWriting(m mention) bool {
	if m.Kind != timescan.Date || m.last != r.today || m.first != r.today {
		return false
	}
	line := lineAround(r.text, m.Span)
	if len(m.clocks) == 0 && line == m.In(r.text) || isLetterhead(line) {
		return true
	}

	// A web site stamps a text with the year, and perhaps with an hour that has passed.
	isStamp := m.hasYear && m.opening().Preposition == "" && len(m.clocks) < 2 && r.beginningOf(m) <= queue.At(r.now)
	return isStamp && !stillAhead.MatchString(sentenceAround(r.text, m.Span))
}

// isLaterToday reports whether a mention of today is about something still to come. It is false for
// "do dziś", "zapisz się już dziś" and "dziś znaleziono klucze".
func (r *reader) isLaterToday(m mention) bool {
	sentence := sentenceAround(r.text, m.Span)
	if m.opening().IsUntil() || pastReport.MatchString(sentence) {
		return false
	}
	return len(m.clocks) > 0 || stillAhead.MatchString(sentence) && !ofUrging.MatchString(before(r.text, m.From))
}

// isMakeUpDay reports whether a day is only worked in place of a day off.
func (r *reader) isMakeUpDay(m mention) bool {
	lead := ofMakeUp.FindString(before(r.text, m.From))
	return lead != "" && !closure.MatchString(lead) && !closedThen.MatchString(after(r.text, m.To))
}

// isDurationOfMatter reports whether a duration says how long the text's matter lasts, as "przez dwa dni"
// and "naprawa zajmie dwa dni" do, but not "dwa dni wcześniej" or "od 5 lat".
func (r *reader) isDurationOfMatter(match timescan.Match) bool {
	p := match.Parts[0]
	sentence := sentenceAround(r.text, match.Span)
	if p.IsFrom() || p.IsRepeated || countedBack.MatchString(after(r.text, match.To)) || pastEvent.MatchString(sentence) {
		return false
	}
	if p.Unit == timescan.Years { // "dzieci do 5 lat"
		return strings.Contains(before(r.text, match.From), "potrwa") && !p.IsUntil()
	}
	isAdjective := !strings.ContainsAny(match.In(r.text), " 0123456789") && p.Count > 1 // "dwudniowy"
	return p.Preposition != "" || isAdjective || lasts.MatchString(sentence)
}

// contextBytes is how many bytes on each side of a date are examined for its meaning.
const contextBytes = 120

// before returns the text just before a byte offset, in lower case and as one line.
func before(text string, at int) string {
	return strings.ToLower(strings.ReplaceAll(text[max(0, at-contextBytes):at], "\n", " "))
}

// after returns the text just after a byte offset, in lower case.
func after(text string, at int) string {
	return strings.ToLower(text[at:min(len(text), at+contextBytes)])
}

// sentenceAround returns the words of a span's sentence that are near it, in lower case and without
// the span itself.
func sentenceAround(text string, s timescan.Span) string {
	head := text[max(0, s.From-contextBytes):s.From]
	tail := text[s.To:min(len(text), s.To+contextBytes)]
	head = head[strings.LastIndex(head, "\n")+1:]

	// Drop the earlier sentences from head. The "A" stands for the span, so that a full stop
	// directly before it ends a sentence.
	for _, rest := cutSentence(head + "A"); rest != ""; _, rest = cutSentence(rest) {
		head = strings.TrimSuffix(rest, "A")
	}

	tail, _, _ = strings.Cut(tail, "\n")
	tail, _ = cutSentence(tail)
	return strings.ToLower(head + " " + tail)
}

// lineAround returns the line of a span, as far as it is within reach.
func lineAround(text string, s timescan.Span) string {
	head := text[max(0, s.From-contextBytes):s.From]
	tail, _, _ := strings.Cut(text[s.To:min(len(text), s.To+contextBytes)], "\n")
	return head[strings.LastIndex(head, "\n")+1:] + s.In(text) + tail
}
