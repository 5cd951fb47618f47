package listtext

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/timescan"
)

// A dash may separate a name from its value, as in "Bilet - 10 zł", or join the ends of a range, as in
// "Kasa 8:00 - 15:00". This file tells the two apart. A part is a day or an hour that package timescan
// has found.

// sides matches the words before a dash and those after it.
type sides struct{ left, right *regexp.Regexp }

// between compiles the patterns for the last word before a dash and the first word after it.
func between(left, right string) sides {
	return sides{
		left:  regexp.MustCompile(`(?:^|[\pZ(])(` + left + `)$`),
		right: regexp.MustCompile(`^(` + right + `)\.?(?:$|[\pZ,:)])`),
	}
}

func (s sides) match(left, right string) bool {
	return s.left.MatchString(left) && s.right.MatchString(right)
}

var (
	// romanNumbers matches the two sides of "klasy I - III".
	romanNumbers = between(`[IVX]+`, `[IVX]+`)

	// twoNumbers matches the two sides of "10 - 1 200,50zł".
	twoNumbers = between(`\d+(?:\pZ\d{3})*(?:[.,]\d+)?`, `\d+(?:\pZ\d{3})*(?:[.,]\d+)?(?:%|zł)?`)

	// numberedName matches a name whose number begins no range: "Sala 2 - 15", "Dzieci do lat 7 - 10 zł".
	numberedName = regexp.MustCompile(`(?i)(?:^|\pZ)(?:nr\.?|sala|pokój|klasa|grupa|linia|rejon|strefa|okręg|obwód|etap|tydzień|kwartał|lat|do|powyżej|` +
		`no\.|room|class|group|line|zone|week|under|over|№|зала|клас|група|до) \d+$`)

	// leadingNumber matches the "12.5" of "12.5zł".
	leadingNumber = regexp.MustCompile(`^\d+(?:\.\d+)?`)

	plainNumber = strings.NewReplacer(" ", "", "\u00a0", "", ",", ".")
)

// isRange reports whether a dash between two texts joins the ends of a range, such as "8.00 -
// 15.00" or "pon. - pt.", and so does not separate a name from its value. A range is two days or
// hours of the same kind, two Roman numerals, or two numbers of which the second is larger.
func isRange(left, right string) bool {
	if from, to, ok := partsAroundDash(left, right); ok {
		switch {
		// "6.05" was scanned as 6 May, but after an hour it is an hour too.
		case from.Kind == to.Kind, isClock(from) && to.HasNumericMonth && to.Year == 0: // "22.00 - 6.05"
			return true
		case from.Kind == timescan.Date && isClock(to) && !to.IsBare: // "14.03 - 17.00"
			// The left side is a time only if it can be read as one and its minutes, which the scanner
			// has stored as the month, are a multiple of five: "12.05" is, and "14.03" is not.
			return from.IsAmbiguous && from.Month%5 == 0
		}
	}

	if romanNumbers.match(left, right) {
		return true
	}
	if !twoNumbers.match(left, right) || numberedName.MatchString(left) {
		return false
	}

	from := twoNumbers.left.FindStringSubmatch(left)[1]
	to := twoNumbers.right.FindStringSubmatch(right)[1]
	isYearAndValue := year.MatchString(from) && !year.MatchString(to) // "2026 - 5400"
	return valueOf(from) < valueOf(to) && !isYearAndValue
}

// partsAroundDash returns the two parts that a dash between two texts joins, or false if it joins none.
func partsAroundDash(left, right string) (from, to timescan.Part, ok bool) {
	const dash = " - "
	const lead = "od " // without which a capitalised month could be a name
	left = lead + left
	for _, match := range timescan.Scan(left + dash + right) {
		i := slices.IndexFunc(match.Parts, func(p timescan.Part) bool { return p.From == len(left+dash) })
		if i > 0 {
			return match.Parts[i-1], match.Parts[i], true
		}
	}
	return from, to, false
}

// valueOf returns the number with which a text in Polish notation begins, or zero.
func valueOf(number string) float64 {
	value, _ := strconv.ParseFloat(leadingNumber.FindString(plainNumber.Replace(number)), 64)
	return value
}
