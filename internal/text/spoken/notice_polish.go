package spoken

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file has the rules that only Polish notices need. Polish writes an abbreviation or an
// ordinal the same way in every grammatical case, but speaks it differently. The case is guessed
// from the preposition before it and from the ending of the noun after it.
//
// An ordinal is a stem and an ending, such as "trzeci-a" (third, feminine). Here "y" is the masculine
// nominative, "ego" its genitive, and "ym" its locative and instrumental. The methods named say...
// try the phrase that begins at word i. They return it in words, with the number of written words
// that it replaces, or zero if they do not apply. s.before and s.after return a neighbouring word
// in lower case, or "" if punctuation separates it. s.end returns the punctuation after a word.

var (
	zloty = noun{"złoty", "złote", "złotych", "złotego"}
	grosz = noun{"grosz", "grosze", "groszy", "grosza"}
)

var polishNotices = noticeWords{
	thousand: noun{"tysiąc", "tysiące", "tysięcy", "tysiąca"},
	million:  noun{"milion", "miliony", "milionów", "miliona"},
	point:    "przecinek",
	units: map[string]noun{
		"zł": zloty, "pln": zloty, "gr": grosz,
		"tys":  {"tysiąc", "tysiące", "tysięcy", "tysiąca"},
		"mln":  {"milion", "miliony", "milionów", "miliona"},
		"m":    {"metr", "metry", "metrów", "metra"},
		"km":   {"kilometr", "kilometry", "kilometrów", "kilometra"},
		"km/h": {"kilometr na godzinę", "kilometry na godzinę", "kilometrów na godzinę", "kilometra na godzinę"},
		"kg":   {"kilogram", "kilogramy", "kilogramów", "kilograma"},
		"min":  {"minuta", "minuty", "minut", "minuty"},
		"godz": {"godzina", "godziny", "godzin", "godziny"},
		"os":   {"osoba", "osoby", "osób", "osoby"},
	},
	afterRange: map[string]string{
		"minuty": "minut", "godziny": "godzin", "tygodnie": "tygodni", "miesiące": "miesięcy", "lata": "lat", "osoby": "osób", "złote": "złotych",
	},
	fromWords: []string{"od"},
	weekdays: [...][7]string{
		nominative: {"niedziela", "poniedziałek", "wtorek", "środa", "czwartek", "piątek", "sobota"},
		genitive:   {"niedzieli", "poniedziałku", "wtorku", "środy", "czwartku", "piątku", "soboty"},
		accusative: {"niedzielę", "poniedziałek", "wtorek", "środę", "czwartek", "piątek", "sobotę"},
	},
	year: func(year int) string { return polishYear(year, "ego") + " roku" },
}

// These are the prepositions that require each case.
var (
	polishGenitiveAfter     = strings.Fields("od do z ze około dla bez obok koło wzdłuż powyżej poniżej ciągu podstawie")
	polishLocativeAfter     = strings.Fields("przy na w we po o")
	polishInstrumentalAfter = strings.Fields("pod nad przed za między pomiędzy")
)

// polishDayEndings has the prepositions after which a day is not in the genitive: "przed czwartym marca".
var polishDayEndings = map[string]string{"na": "y", "przed": "ym", "po": "ym", "między": "ym", "pomiędzy": "ym"}

// polishHourWords has the forms of "godz." after each preposition.
var polishHourWords = map[string]string{
	"": "godzina", "o": "godzinie", "po": "godzinie", "w": "godzinach", "na": "godzinę",
	"od": "godziny", "do": "godziny", "z": "godziny", "około": "godziny",
	"przed": "godziną", "między": "godziną", "pomiędzy": "godziną",
}

// polishLead spells out the abbreviations among the words before a date or an hour. If opensHours
// is set, a range of hours follows, and "godz." becomes "w godzinach" (during the hours). It
// modifies lead.
func polishLead(lead []string, opensHours bool) []string {
	for i, word := range lead {
		word = strings.TrimRight(word, ".:")
		isShortHour := word == "godz" || word == "g"
		switch {
		case opensHours && (isShortHour || strings.HasPrefix(word, "godzin")):
			if prepositionOf(lead[:i]) != "" {
				i-- // "w" replaces the preposition
			}
			return append(lead[:i], "w", "godzinach")
		case isShortHour:
			lead[i] = polishHourWords[prepositionOf(lead[:i])]
		case word == "dn" && prepositionOf(lead[:i]) == "w":
			lead[i] = "dniu"
		case word == "dn":
			lead[i] = "dnia"
		case word == "ok":
			lead[i] = "około"
		}
	}
	return lead
}

// declension is a noun in the cases that prepositions ask for.
type declension struct{ nominative, genitive, locative, instrumental string }

// polishLabels are the abbreviations that precede a name or a number, such as "ul." (street).
var polishLabels = map[string]declension{
	"ul":  {"ulica", "ulicy", "ulicy", "ulicą"},
	"al":  {"aleja", "alei", "alei", "aleją"},
	"pl":  {"plac", "placu", "placu", "placem"},
	"os":  {"osiedle", "osiedla", "osiedlu", "osiedlem"},
	"gm":  {"gmina", "gminy", "gminie", "gminą"},
	"pok": {"pokój", "pokoju", "pokoju", "pokojem"},
	"lok": {"lokal", "lokalu", "lokalu", "lokalem"},
	"nr":  {"numer", "numeru", "numerze", "numerem"},
	"tel": {"telefon", "telefonu", "telefon", "telefonem"},
	"art": {"artykuł", "artykułu", "artykule", "artykułem"},
}

// polishShortWords are abbreviations with a full stop that are said alike in every case.
var polishShortWords = map[string]string{
	"im": "imienia", "ok": "około", "tj": "to jest", "itp": "i tym podobne", "itd": "i tak dalej", "ws": "w sprawie",
	"br": "bieżącego roku",
}

// sayAbbreviation says an abbreviation in the case that its sentence asks for: "przy ul. Polnej".
func (s sentence) sayAbbreviation(i int) (string, int) {
	word, end := s.lower(i), s.end(i)
	hasDot := strings.HasPrefix(end, ".")
	next := s.word(i + 1)
	precedesNumber := next != "" && strings.ContainsAny(next[:1], "0123456789")

	// Two of the short words are also ordinary words, which may end a sentence. For them, hasDot is
	// cleared unless the next word shows that they are abbreviations.
	if full, found := polishShortWords[word]; found && hasDot {
		switch word {
		case "im": // also the word "them"
			hasDot = beginsWithCapital(next) || precedesNumber
		case "ok": // also "OK"
			hasDot = precedesNumber
		case "br", "itp", "itd":
			return full + s.endOfAbbreviation(i), 1
		}
		if hasDot {
			return full + end[1:], 1
		}
	}

	label, found := polishLabels[word]
	if !found || !hasDot && word != "nr" || next == "" {
		return "", 0
	}
	return s.declined(label, i) + strings.TrimPrefix(end, "."), 1
}

// declined returns the form of the label at word i.
func (s sentence) declined(label declension, i int) string {
	switch before := s.before(i); {
	case slices.Contains(polishLocativeAfter, before):
		return label.locative
	case slices.Contains(polishInstrumentalAfter, before), before == "z" && s.followsWith(i):
		return label.instrumental
	case slices.Contains(polishGenitiveAfter, before):
		return label.genitive
	case s.lower(i) == "tel" && (s.lower(i-1) == "nr" || strings.HasPrefix(before, "numer")):
		return label.genitive
	case strings.HasSuffix(label.nominative, "a") && strings.HasSuffix(s.lower(i+1), "ej") && before != "": // "oraz ul. Leśnej"
		return label.genitive
	}
	return label.nominative
}

// followsWith reports whether the "z" before word i means "with", and not "from": "z ul. Leśną",
// "zgodnie z art. 5".
func (s sentence) followsWith(i int) bool {
	return strings.HasSuffix(s.lower(i+1), "ą") || s.before(i-1) == "zgodnie" || s.before(i-1) == "związku"
}

// saySection says a section of a law, whose sign [Notice] has spelled out: "w paragrafie piątym".
func (s sentence) saySection(i int) (string, int) {
	if s.word(i) != "paragraf" {
		return "", 0
	}

	label := s.declined(declension{"paragraf", "paragrafu", "paragrafie", "paragrafem"}, i)
	n, err := strconv.Atoi(s.after(i))
	if err != nil || n < 1 || n > 99 {
		return label + s.end(i), 1
	}
	return label + " " + polishOrdinal(n, polishEndingFor(label, s.before(i))) + s.end(i+1), 2
}

// romanPattern matches "XXIV", and captures the tens and the ones.
var romanPattern = regexp.MustCompile(`^(XL|L?X{0,3})(IX|IV|V?I{0,3})$`)

// parseRoman returns the value of a Roman numeral below 90, or 0 if word is not one.
func parseRoman(word string) int {
	parts := romanPattern.FindStringSubmatch(word)
	if parts == nil || word == "L" || word == "XL" { // sizes of clothes
		return 0
	}
	tens := slices.Index([]string{"", "X", "XX", "XXX", "XL", "L", "LX", "LXX", "LXXX"}, parts[1])

	// romanNumbers begins with "I", so the index plus one is the value. No ones give -1, and so
	// zero.
	return 10*tens + slices.Index(romanNumbers, parts[2]) + 1
}

var (
	// countedNoun matches the things that notices number, such as "rata" (instalment) and "etap"
	// (stage). Beside them, even "I" is a number.
	countedNoun = regexp.MustCompile(`^(rat[ayęą]|racie|etap(u|ie|em)?|edycj[aięą]|kwarta(ł|łu|le)|półrocz[eau]|stop(ień|nia|niu)|` +
		`miejsc[eau]|sesj[aięą]|tur(a|y|ę|ze)|klas(a|y|ę|ie)|częś(ć|ci)|liceum|wiek(u)?)$`)

	// feminineCounted matches the feminine nouns that a range of ordinals may count: "klas I-III".
	feminineCounted = regexp.MustCompile(`^(kl|klas|grup|rat|stref|kategori|częś[cć])([aeiyę]|ach|om)?$`)

	// rulers are the names of kings and popes in the genitive, as in the street "Jana Pawła II".
	rulers = strings.Fields("pawła jana mieszka zygmunta władysława kazimierza bolesława augusta")
)

// sayOrdinal says a number that agrees with its noun: "III rata", "XXII Tydzień", "w 2027 r.", "16. edycja".
func (s sentence) sayOrdinal(i int) (string, int) {
	word, next := s.word(i), s.lower(i+1)

	// Only a plain whole number, without a fraction or separators, can be an ordinal.
	if n, isNumber := parseNumeral(word); isNumber && n == (numeral{whole: n.whole}) && n.whole > 0 {
		return s.sayArabicOrdinal(i, n.whole)
	}

	if ends := dash.Split(word, 2); len(ends) == 2 && parseRoman(ends[0]) > 0 && parseRoman(ends[1]) > 0 { // "klasy I-III"
		ending := "ego"
		if feminineCounted.MatchString(s.lower(i-1)) || feminineCounted.MatchString(s.after(i)) {
			ending = "ej"
		}
		from := polishOrdinal(parseRoman(ends[0]), ending)
		to := polishOrdinal(parseRoman(ends[1]), ending)
		return s.between(from, to) + s.end(i), 1
	}

	n := parseRoman(word)
	if n == 0 || s.floorAt(s.words, i) != "" {
		return "", 0
	}

	// Among capitals, "I" is the word "and".
	mayBeAnd := word == "I" && s.after(i) != "" && isInCapitals(s.word(i+1))
	precedesName := s.after(i) != "" && beginsWithCapital(s.word(i+1)) && len(next) > 3
	var said string
	switch {
	case mayBeAnd:
		return "", 0
	case slices.Contains(rulers, s.before(i)):
		said = polishOrdinal(n, "ego")
	case countedNoun.MatchString(s.after(i)):
		said = polishOrdinal(n, polishEndingFor(next, s.before(i)))
	case countedNoun.MatchString(s.before(i)):
		said = polishOrdinal(n, polishEndingFor(s.before(i), s.before(i-1)))
		// Before a name or a longer word, the numeral is an ordinal of that word. "Oraz" (and) only
		// serves as the length of a short word. Any other numeral of several letters is said as a plain
		// number.
	case word != "I" && precedesName, len(word) > 1 && len(s.after(i)) > len("oraz"):
		said = polishOrdinal(n, polishEndingFor(next, s.before(i)))
	case len(word) > 1:
		said = s.quantity(n, inNominative, "")
	default:
		return "", 0
	}
	return said + s.end(i), 1
}

// sayArabicOrdinal says the number n at word i if it is a year ("2027 r.") or an ordinal with a
// full stop ("16. edycja").
func (s sentence) sayArabicOrdinal(i, n int) (string, int) {
	next := s.lower(i + 1)
	if s.end(i) != "" && s.end(i) != "." {
		return "", 0
	}

	_, isLabelled := polishLabels[s.lower(i-1)] // the full stop of "pok. 4." ends a sentence
	switch {
	case next == "roku" || next == "r" && !s.isRoadNumber(i):
		ending := "ego"
		if slices.Contains(polishLocativeAfter, s.before(i)) {
			ending = "ym"
		}
		return polishYear(n, ending) + " roku" + s.endOfAbbreviation(i+1), 2
	case next == "rok" && n > 1 && s.end(i) == "":
		return polishYear(n, "y"), 1
	case n < 100 && s.end(i) == "." && len(next) > 3 && !beginsWithCapital(s.word(i+1)) && i > 0 && !isLabelled:
		return polishOrdinal(n, polishEndingFor(next, s.before(i))), 1
	}
	return "", 0
}

// isRoadNumber reports whether word i and the "R" after it number a road, as in "droga 2041 R". A
// capital stands for "roku" (year) only with a full stop, and after a preposition or other capitals.
func (s sentence) isRoadNumber(i int) bool {
	before := s.before(i)
	followsPreposition := slices.Contains(polishGenitiveAfter, before) || slices.Contains(polishLocativeAfter, before)
	mayBeYear := strings.HasPrefix(s.end(i+1), ".") && (followsPreposition || isInCapitals(s.word(i-1)))
	return before == "nr" || s.word(i+1) == "R" && !mayBeYear
}

// polishEndings guess an ordinal's ending from the noun or the adjective after it. The first match
// decides. For example, "edycja" matches the last pattern, so its ordinal is "szesnast-a".
var polishEndings = []struct {
	noun   *regexp.Regexp
	ending string
}{
	{regexp.MustCompile(`^(dni|dożynki|targi|zawody|mistrzostwa|igrzyska|warsztaty|urodziny|półrocze|miejsce)$|(um|[cs]kie|owe|[lnz]ne|anie|enie|[^g]o)$`), "e"},
	{regexp.MustCompile(`^(półrocza|stopnia|miejsca|tygodnia|dnia|piętra)$|(ego|ania|enia|u)$`), "ego"},
	{regexp.MustCompile(`^(kwartale|etapie|piętrze)$|(ym|im|em)$`), "ym"},
	{regexp.MustCompile(`(ych|ich|ów|ach)$`), "ych"},
	{regexp.MustCompile(`(owy|ny|czy|[cs]ki)$`), "y"},
	{regexp.MustCompile(`(ej|[iy]|racie|turze|klasie)$`), "ej"},
	{regexp.MustCompile(`[ęą]$`), "ą"},
	{regexp.MustCompile(`(a|ść|noc)$`), "a"},
}

// polishEndingFor returns the ending of an ordinal that agrees with word. preposition precedes
// both, and may be "".
func polishEndingFor(word, preposition string) string {
	ending := "y"
	for _, e := range polishEndings {
		if e.noun.MatchString(word) {
			ending = e.ending
			break
		}
	}

	// Some forms of a noun serve several cases, so the preposition decides: "do I Liceum", "w XXI
	// wieku", "w II etapie".
	isNeuterOrMasculine := ending == "ego" || ending == "e" && strings.HasSuffix(word, "um") || strings.HasSuffix(word, "ie") && ending == "y"
	switch {
	case isNeuterOrMasculine && slices.Contains(polishLocativeAfter, preposition):
		return "ym"
	case isNeuterOrMasculine && slices.Contains(polishGenitiveAfter, preposition):
		return "ego"
	}
	return ending
}
