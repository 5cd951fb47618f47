package timescan

import (
	"maps"
	"strings"

	"okienko/internal/text/monthnames"
)

// The words here are in the form of token.text: in lower case and without Polish diacritics.

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for w := range strings.FieldsSeq(words) {
		set[w] = true
	}
	return set
}

// numbered maps the words of the first line to first, the words of the next line to first+1, and so
// on.
func numbered(first int, lines ...string) map[string]int {
	numbers := map[string]int{}
	for i, line := range lines {
		for w := range strings.FieldsSeq(line) {
			numbers[w] = first + i
		}
	}
	return numbers
}

// prefixesOf maps each proper prefix of three letters or more to the number of its word.
func prefixesOf(words map[string]int) map[string]int {
	const minLetters = 3
	beginnings := map[string]int{}
	for w, number := range words {
		letters := []rune(w)
		for n := minLetters; n < len(letters); n++ {
			beginnings[string(letters[:n])] = number
		}
	}
	return beginnings
}

// The words of a lead.
var (
	fromWords    = setOf("od dniem from since з із від")
	untilWords   = setOf("do until till by до по")
	atWords      = setOf("o at о об")
	betweenWords = setOf("miedzy pomiedzy between між")
	prepositions = setOf("od do w we z ze na o po przed przez za okolo miedzy pomiedzy " +
		"from since until till by on at in for between з із від до по о об у в на між протягом")

	hourWords   = setOf("godz godzina godziny godzinie godzine godzinach godzinami godzin g год")
	dayWords    = setOf("dnia dniu dniach dniem dn dzien")
	wholeWords  = setOf("caly cala cale calego calej calym konca koniec koncem end whole кінця весь")
	comingWords = setOf("najblizszy najblizsza najblizsze najblizszym najblizszych najblizszego najblizszej this coming")
	laterWords  = setOf("przyszly przyszla przyszlym przyszlego przyszlej nastepny nastepna nastepnym nastepnego kolejny kolejne kolejnych next")
	everyWords  = setOf("kazdy kazda co every each")
	otherLeads  = setOf("terminie okres okresie ciagu miesiacu polowy polowie poczatku ten te tym tego bialego the of")

	// shortLeads may be followed by a full stop.
	shortLeads = setOf("godz g год dn")
)

// The words between two parts.
var (
	andWords = setOf("i oraz lub and & і й та")
	// restatements lead to the same day in other words: "jutro, tj. 5 marca".
	restatements = setOf("tj czyli")
)

var (
	months        = monthnames.Numbers(monthnames.Whole...)
	shortMonths   = abbreviatedMonths()
	romanMonths   = monthnames.Numbers(monthnames.Roman)
	englishMonths = monthnames.Numbers(monthnames.English.Alone)

	// shortEnglishMonths may precede their day in a row. In running text "Jan 3" is a person.
	shortEnglishMonths = monthnames.Numbers(monthnames.English.Short(), monthnames.English.Abbreviated)

	// monthPrefixes are all prefixes of the months' names, such as "stycz" and "січ".
	monthPrefixes = prefixesOf(months)
	// notMonths are other words that look like months once their diacritics are gone.
	notMonths = setOf("mają się")

	ordinalEndings = setOf("go ego st nd rd th")
	yearWords      = setOf("r rok roku р року")
)

// abbreviatedMonths maps the Polish and English abbreviations to their months.
func abbreviatedMonths() map[string]int {
	pl, en := monthnames.Polish, monthnames.English
	short := monthnames.Numbers(pl.Short(), pl.Abbreviated, en.Short(), en.Abbreviated)
	short["kwie"] = 4
	short["list"] = 11

	// A full stop after a whole name, such as "maj", ends the sentence.
	maps.DeleteFunc(short, func(word string, _ int) bool { return months[word] > 0 })
	return short
}

// Weekdays are numbered from Sunday on, as in package time.
var (
	weekdays = numbered(0,
		"niedziela niedziele niedzieli sunday неділя неділю неділі",
		"poniedzialek poniedzialku monday понеділок понеділка",
		"wtorek wtorku tuesday вівторок вівторка",
		"sroda srode srody wednesday середа середу середи",
		"czwartek czwartku thursday четвер четверга",
		"piatek piatku friday п'ятниця п'ятницю п'ятниці",
		"sobota sobote soboty saturday субота суботу суботи")
	pluralWeekdays = numbered(0, "sundays", "poniedzialki mondays", "wtorki tuesdays", "wednesdays",
		"czwartki thursdays", "piatki fridays", "saturdays")
	shortWeekdays = numbered(0, "niedz ndz nd sun нд", "pon pn mon пн", "wt tue tues вт", "sr wed ср",
		"czw thu thurs чт", "pt fri пт", "sob sb sat сб")
	// pluralAfterIn are plurals after "w", and with their diacritics. Elsewhere they are singular.
	pluralAfterIn = setOf("środy srody soboty niedziele")
)

var (
	// nearDays maps "yesterday" to "the day after tomorrow" to their distance from today.
	nearDays = numbered(-1, "wczoraj yesterday вчора учора", "dzis dzisiaj today сьогодні",
		"jutro jutra tomorrow завтра", "pojutrze pojutrza післязавтра")
	// nearAdjectives name a day after "dnia" or "w dniu".
	nearAdjectives = numbered(0, "dzisiejszym dzisiejszego", "jutrzejszym jutrzejszego")
	// tomorrowAdjectives name a day before any noun. "Dzisiejszy" does not: it often means "modern".
	tomorrowAdjectives = setOf("jutrzejszy jutrzejsza jutrzejsze jutrzejszego jutrzejszej jutrzejszym jutrzejszych")

	// beforeFuture are the words after which "jutro" means the future, and not a day.
	beforeFuture = setOf("lepsze lepszego bezpieczne bezpiecznego wspolne wspolnego nasze naszego o dla better of краще")

	decemberFeasts = map[string]int{"wigilie": 24, "wigilii": 24, "sylwestra": 31}
)

// The words of durations.
var (
	counts = numbered(1, "jeden jednego jedna one", "dwa dwie dwoch dwu poltora two два дві", "trzy trzech three три",
		"cztery czterech four", "piec pieciu five", "szesc szesciu six", "siedem siedmiu seven", "osiem osmiu",
		"dziewiec dziewieciu", "dziesiec dziesieciu ten", "jedenascie", "dwanascie dwunastu", "trzynascie", "czternascie czternastu")
	vagueCounts = setOf("kilka kilku kilkanascie kilkunastu kilkadziesiat pare paru pol several few кілька")

	// units maps words to their [Unit]. The empty line is WorkingDays, which takes two words.
	units = numbered(int(Hours),
		"godzine godziny godzin hours години годин",
		"dzien dnia dni doba dobe doby day days день дні днів",
		"",
		"tydzien tygodnia tygodnie tygodni week weeks тиждень тижні тижнів",
		"miesiac miesiaca miesiace miesiecy month months місяць місяці місяців",
		"rok lata lat year years роки років")

	// dayAdjectives are the prefixes of adjectives such as "dwudniowy" (two-day).
	dayAdjectives = numbered(2, "dwu", "trzy", "cztero", "piecio")
	// beforeLoneUnit are the words after which a unit needs no count: "potrwa tydzień".
	beforeLoneUnit = setOf("przez za okolo ponad potrwa potrwaja potrwac zajmie ciagu co")

	// seasons are periods without fixed days. They refer to time after "do" or "przez", and after
	// "cały" or "przyszły".
	seasons = setOf("ferie ferii feriach wakacje wakacji zima zime zimy wiosne wiosny lato lata jesien jesieni sezon sezonu sezonie " +
		"swieta swiat wielkanocy weekend weekendu tydzien tygodnia tygodniu tygodniach miesiac miesiaca miesiacach dni " +
		"kwartal kwartalu kwartale semestr semestru rok roku noc rana switu " +
		"winter spring summer autumn holidays week month year тижня місяця року")

	// partsOfYear also refer to time after "na" or "w", or after a Roman numeral: "II kwartał".
	partsOfYear = setOf("wiosne jesien lato zime kwartal kwartale kwartalu polrocze polroczu polrocza")
	// endings are events that end something at an unknown time: "do usunięcia awarii".
	endings = setOf("czasu momentu chwili zakonczenia ukonczenia skutku")
)

// The words around a number that is no day and no time.
var (
	labels = setOf("nr art ust pkt poz par § tel fax wersja wersji pok pokoj pokoju sala sali lok dz dzialka dzialki " +
		"klasa klasy klas linia linii room no")
	scoreWords = setOf("wynik wynikiem remis remisem secie setach seta sety wygral wygrala wygrali wygraly " +
		"przegral przegrala przegrali przegraly pokonal pokonala pokonali pokonaly zwyciezyl zwyciezyla zwyciezyli zwyciezyly " +
		"score won lost рахунок рахунком")
	measures = setOf("zl zlotych pln gr eur euro € % proc procent m km cm mm ha kg l t mln tys ° stopni osob lat szt min minut грн")
)

// The words before a date that is a name.
var (
	streetWords = setOf("ul al os pl im вул просп пл ім")
	patronWords = setOf("przy imienia konstytucji")
	placeWords  = setOf("ulica ulicy ulice ulic ulicach ulicami aleja alei aleje osiedle osiedla osiedlu plac placu " +
		"rondo ronda rondzie skwer skweru skwerze park parku")
)
