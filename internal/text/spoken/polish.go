package spoken

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"okienko/internal/text/monthnames"
)

var polishCardinal = numberWords(
	"zero jeden dwa trzy cztery pięć sześć siedem osiem dziewięć dziesięć jedenaście dwanaście trzynaście czternaście piętnaście szesnaście siedemnaście osiemnaście dziewiętnaście",
	"dwadzieścia trzydzieści czterdzieści pięćdziesiąt sześćdziesiąt siedemdziesiąt osiemdziesiąt dziewięćdziesiąt",
	"sto,dwieście,trzysta,czterysta,pięćset,sześćset,siedemset,osiemset,dziewięćset")

var polish = language{
	cardinal: polishCardinal,
	genitive: numberWords(
		"zera jednego dwóch trzech czterech pięciu sześciu siedmiu ośmiu dziewięciu dziesięciu jedenastu dwunastu trzynastu czternastu piętnastu szesnastu siedemnastu osiemnastu dziewiętnastu",
		"dwudziestu trzydziestu czterdziestu pięćdziesięciu sześćdziesięciu siedemdziesięciu osiemdziesięciu dziewięćdziesięciu",
		"stu,dwustu,trzystu,czterystu,pięciuset,sześciuset,siedmiuset,ośmiuset,dziewięciuset"),
	thousands: func(n int) string {
		switch {
		case n == 1:
			return "tysiąc"
		case n < 5:
			return polishCardinal[0][n] + " tysiące"
		}
		return polishCardinal[0][n] + " tysięcy"
	},
	feminine:         map[string]string{"jeden": "jedna", "dwa": "dwie", "jednego": "jednej"},
	feminineNouns:    []string{"osob", "minut", "godzin", "spraw", "fotografi", "kopi", "prób", "prośb", "sekund"},
	accusativeEnding: "ę", accusativeOne: "jedną",
	genitiveAfter: []string{"od", "do", "z", "około"},
	afterRange:    map[string]string{"minuty": "minut", "godziny": "godzin"},
	letters:       alphabet("a,be,ce,de,e,ef,gie,ha,i,jot,ka,el,em,en,o,pe,ku,er,es,te,u,fał,wu,iks,igrek,zet"),
	abbreviations: map[string]string{
		"ul.": "ulica", "al.": "aleja", "pl.": "plac", "nr": "numer", "pok.": "pokój", "godz.": "godzina", "tel.": "telefon",
		"np.": "na przykład", "m.in.": "między innymi", "ds.": "do spraw", "mm": "milimetrów", "cm": "centymetrów",
		"zł": "złotych", "vat": "wat",
	},
	months: monthnames.Polish.InDate,
	floors: polishFloors,
	from:   "od", to: "do", by: "na", minus: "minus",
	initialisms: []string{"IT", "UM", "US"},
	clockForms: map[string]grammaticalCase{
		"o": locative, "po": locative, "godzinie": locative, "od": genitive, "do": genitive, "z": genitive, "około": genitive,
		"na": accusative, "przed": accusative,
	},
	clock: func(hour, minute int, f grammaticalCase) string {
		ending := [...]string{nominative: "a", genitive: "ej", locative: "ej", accusative: "ą"}[f]
		return polishOrdinal(hour, ending) + minutes(polishCardinal, "zero", minute)
	},
	date: func(day int, month string) string { return polishOrdinal(day, "ego") + " " + month },

	notices: polishNotices,
}

// holyEndings has the ending of "św." (holy) by the last letter of a noun before it, such as "Msza".
var holyEndings = map[rune]string{'a': "a", 'y': "ej", 'i': "ej", 'ę': "ą", 'ą': "ą", 'e': "e"}

// saintEndings has the ending of "św." (saint) by the last letter of the name after it. Most such
// names are in the genitive, as in "kościół św. Anny", so those in -a are taken for men's.
var saintEndings = map[rune]string{'a': "ego", 'o': "ego", 'y': "ej", 'i': "ej", 'ę': "ą", 'ą': "ą", 'm': "ym"}

// womenSaints has the commonest women's names after "św.", whose nominative would otherwise be taken
// for the genitive of a man's name.
var womenSaints = strings.Fields(`agata agnieszka anna barbara cecylia dorota elżbieta faustyna helena jadwiga joanna katarzyna
	kinga klara krystyna łucja magdalena małgorzata maria marta monika rita rozalia teresa urszula weronika zofia`)

// polishSaint spells out "św." between two words in lower case.
func polishSaint(before, after string) string {
	word, endings := after, saintEndings
	if strings.HasPrefix(before, "msz") || strings.HasPrefix(before, "komuni") {
		word, endings = before, holyEndings
	}

	if slices.Contains(womenSaints, word) {
		return "święta"
	}

	last, _ := utf8.DecodeLastRuneInString(word)
	return "święt" + cmp.Or(endings[last], "y")
}

// polishOrdinals holds stems, to which polishOrdinal adds the ending of a case.
var polishOrdinals = numberWords(
	"zerow pierwsz drugi trzeci czwart piąt szóst siódm ósm dziewiąt dziesiąt jedenast dwunast trzynast czternast piętnast szesnast siedemnast osiemnast dziewiętnast",
	"dwudziest trzydziest czterdziest pięćdziesiąt sześćdziesiąt siedemdziesiąt osiemdziesiąt dziewięćdziesiąt", "")

// softStems corrects "second" and "third", whose stems end in "i".
var softStems = strings.NewReplacer("drugia", "druga", "drugią", "drugą", "drugiy", "drugi", "trzeciy", "trzeci")

// polishOrdinal inflects every word of an ordinal below 100.
func polishOrdinal(n int, ending string) string {
	return softStems.Replace(strings.Join(compose(polishOrdinals, n), ending+" ") + ending)
}

// polishYear says a year as an ordinal, of which only the tens and the ones are inflected.
func polishYear(year int, ending string) string {
	switch {
	case year == 2000:
		return "dwutysięczn" + ending
	case year < 100:
		return polishOrdinal(year, ending)
	case year%100 == 0 || year >= 3000:
		return strconv.Itoa(year)
	}

	thousandsWords := [][]string{nil, {"tysiąc"}, {"dwa", "tysiące"}}
	words := thousandsWords[year/1000]
	if hundreds := year % 1000 / 100; hundreds > 0 {
		words = append(words, polishCardinal[2][hundreds-1])
	}
	return strings.Join(append(words, polishOrdinal(year%100, ending)), " ")
}
