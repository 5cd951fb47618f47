package pastetext

import (
	"regexp"
	"strings"

	"okienko/office/signage"
)

// A Suggestion is a kind of slide that suits a text better than a plain notice does. Topic is set
// for an outage, and Level for a warning.
type Suggestion struct {
	Kind  signage.Kind // Outage, Warnings or empty
	Topic signage.Topic
	Level signage.Level
}

// interruption matches the words before a utility that is cut off, such as "przerwa w dostawie " or
// "brak ".
const interruption = `(?i)(?:^|\PL)(?:przerw\pL* w (?:dostaw|dopływ)\pL*|brak\pL*|wyłącze\pL+|wstrzyman\pL+ dostaw\pL*|nie będzie|awari\pL+(?: sieci)?) `

// outages lists the words that announce each kind of outage, such as "brak ciepłej wody". Words that
// also have other uses do not count: "zasilanie" may be of water, and "objazd" a round of waste collection.
var outages = []struct {
	topic signage.Topic
	words *regexp.Regexp
}{
	{signage.Heating, regexp.MustCompile(interruption + `(?:ciepła|ciepłej wody|ciepłownicz)`)},
	{signage.Water, regexp.MustCompile(interruption + `(?:dostaw\pL* )?(?:wody|wodociąg|zasilania w wodę)|water (?:outage|supply will)|відключення води`)},
	{signage.Power, regexp.MustCompile(interruption + `(?:dostaw\pL* )?(?:prądu|energii elektr|zasilania (?:w )?(?:energi\pL+ )?elektr)|power (?:cut|outage)|відключення (?:світла|електро)`)},
	{signage.Gas, regexp.MustCompile(interruption + `(?:dostaw\pL* )?gaz(?:u|ow)`)},
	{signage.Road, regexp.MustCompile(`(?i)utrudnie\pL+ (?:w ruchu|drogow)|zamknię\pL+ (?:(?:będ|zosta|jest|częś|fragment|skrzyżowani|jezdni|całkowici|czasow)\pL* ){0,2}(?:ul\.|ulic|dr[oó]g|most|przejazd|odcin)|` +
		`(?:zamknię|wyłączon)\pL+ (?:dla|z) ruchu|czasow\pL+ (?:zmian\pL+ )?organizacj\pL+ ruchu|road clos|` +
		`(?:^|\PL)objazd(?:y|em)?:? (?:ul\.|ulic|drog|dla (?:pojazd|samochod|kierowc))|wyznacz\pL+ objazd`)},
}

const (
	// hazard matches bad weather, such as "wiatr" or "burze".
	hazard = `(?:^|\PL)(?:wiatr(?:u|em|y)?|burz[aeąy]|burzami|upał\pL{0,3}|mr[óo]z\pL{0,3}|oblodzeni\pL+|opad(?:y|ów|ami)|deszcz\pL{0,3}|mgł[aąy]|` +
		`zawiej\pL+|zamieci\pL*|roztop\pL+|przymroz\pL+|wezbrani\pL+|wzrosty stanów)`

	// slashDegree captures the figure of "Burze z gradem/2", also before a voivodeship, but not the
	// figure of "30 mm/3 h" or "Polna/3 Maja".
	slashDegree = hazard + `(?: [\pL ]{0,50})?/ ?([123])(?:$|[,;!)]|\.(?:\D|$)| (?:[(–-]|od |ważn|woj|\pL+(?:-\pL+)?kie(?:\PL|$)))`

	// ordinal captures the number of a degree: "2", "II", or the stem of "drugiego".
	ordinal = `([123]|I{1,3}|pierwsz|drug|trzec)`
)

var (
	// warning matches the usual words of an official warning, such as "Alert RCB" or "ostrzeżenie
	// meteo".
	warning = regexp.MustCompile(`(?i)alert rcb|ostrzeżeni[ea] (?:meteo|hydro|imgw|nr |\S+ stopnia)|weather warning|штормове попередження|` +
		`ostrze[żg]\pL+ (?:\S+ ){0,3}przed (?:\pL+ )?(?:wiatr|burz|upał|mroz|oblodz|opad|mgł|powodz|zawiej|gołoledz|roztop|przymroz)|` +
		`ostrze[żg].*(?:prognozuje|przewiduje) się|imgw\S* ostrzega`)

	// warns matches a word that makes a warning of a hazard with a degree.
	warns = regexp.MustCompile(`(?i)ostrze[żg]|imgw|alert`)

	// anyHazard is the compiled hazard.
	anyHazard = regexp.MustCompile(`(?i)` + hazard)

	// gradedHazard matches a hazard with its degree as the weather service writes it:
	// "Silny wiatr/2", "Upał, stopień: 2".
	gradedHazard = regexp.MustCompile(`(?im)` + slashDegree + `|` + hazard + `[\pL ]{0,30}[,.:–( -]+stopień(?: zagrożenia)?:? [123]\b`)

	// degree captures a warning's degree in any of its forms: "II stopnia", "stopień: 2",
	// "wiatr/2".
	degree = regexp.MustCompile(`(?im)(?:^|[ (])` + ordinal + `(?:i?ego|[yi]|\.|°|-go)? stop(?:nia|ień)|ostrzeżenie ` + ordinal + `\.? ?(?:st\.|°)|` +
		`stop(?:nia|ień)(?: zagrożenia)?:? (?:[\pL ]+/ ?)?` + ordinal + `(?:i?ego|[yi])?(?:[^\pL\d]|$)|` + slashDegree)

	// levels maps what degree captures to a level.
	levels = map[string]signage.Level{
		"1": signage.Yellow, "i": signage.Yellow, "pierwsz": signage.Yellow,
		"2": signage.Orange, "ii": signage.Orange, "drug": signage.Orange,
		"3": signage.Red, "iii": signage.Red, "trzec": signage.Red,
	}
)

// cancellation matches words that cancel or move something, such as "odwołane" or "nie odbędzie się".
var cancellation = regexp.MustCompile(`(?i)odwołan(?:[aey]|ie|iu)(?:\PL|$)|odwołuj|(?:^|\PL)nie (?:odbęd|nastąpi|będzie (?:przerw|wyłącz|utrudn))|przełożon|przeniesion|` +
	`zakończył|został[aoy]? (?:już )?(?:zakończon|usunięt|przywrócon)|cancel|скасов`)

// SuggestKind returns the kind of slide for an outage or a warning, or the zero Suggestion for any
// other text. It judges by the text's opening, since an invitation may mention a closed road
// further down.
func SuggestKind(text string) Suggestion {
	const openingLength = 400 // bytes
	lines := text[:min(len(text), openingLength)]
	opening := strings.Join(strings.Fields(lines), " ")
	if cancellation.MatchString(opening) {
		return Suggestion{}
	}

	level := WarningLevel(text)
	warnsOfHazard := warns.MatchString(opening) && anyHazard.MatchString(opening) && level != signage.Advice
	if warning.MatchString(opening) || gradedHazard.MatchString(lines) || warnsOfHazard {
		return Suggestion{Kind: signage.Warnings, Level: level}
	}

	var found Suggestion
	for _, o := range outages {
		switch {
		case !o.words.MatchString(opening):
		case found.Kind == "":
			found = Suggestion{Kind: signage.Outage, Topic: o.topic}
		default: // either topic may be only the cause of the other, so the slide gets the neutral sign
			found.Topic = signage.OtherTopic
		}
	}
	return found
}

// WarningLevel returns the highest level that a warning names.
func WarningLevel(text string) (level signage.Level) {
	for _, found := range degree.FindAllStringSubmatch(text, -1) {
		named := strings.Join(found[1:], "") // only one of the forms has captured
		level = max(level, levels[strings.ToLower(named)])
	}
	return level
}
