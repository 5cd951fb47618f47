package meaning

import (
	"cmp"
	"math"
	"regexp"
	"strconv"
	"strings"
)

// notation is a set of ways to write numbers, one bit for each.
type notation int

const (
	decimalPoint   notation = 1 << iota // 1,234.5
	decimalComma                        // 1.234,5 and 1 234,5
	eitherNotation = decimalPoint | decimalComma
)

var (
	// amountPattern has seven groups. A minus may stand in three of them:
	//
	//	1  a sign or an opening bracket    -12, (12)
	//	2  a currency                      €12
	//	3  a minus after the currency      €-12
	//	4  the digits and separators       1 234,50
	//	5  an exponent                     1E6
	//	6  a minus after the digits        12-, but not the price 12,-
	//	7  the rest                        12 tys. zł
	amountPattern = regexp.MustCompile(`^(?:ok\.|około|~)? ?([-−–(+]?) ?(zł|PLN|EUR|USD|[€$£])? ?(-?)([\d.,](?:[\d.,'’ ]*\d)?)([eE][-+]?\d\d?)?(?:[,.] ?[-–—]+|(-))?(.*)$`)
	pointDigits   = regexp.MustCompile(`^(\d+|[1-9]\d{0,2}([ ,'’]\d{3})+|\.\d+$)(\.\d+)?$`)
	commaDigits   = regexp.MustCompile(`^(\d+|[1-9]\d{0,2}([ .'’]\d{3})+)(,\d+)?$`)
	footnote      = regexp.MustCompile(`( ?\*+\)?| ?\[\d\]| [a-e1-9]\)| ?[¹²³⁴][)⁾])$|(\d) ?[¹²³⁴]$`)
	leadingZero   = regexp.MustCompile(`^0\d[\d ]*$`)
	noValue       = regexp.MustCompile(`^([-–—.…*xX×]*|#.*|(?i:b\.? ?d\.?|b/d|n/a|brak( danych)?|nie dotyczy))$`)
)

// amount is a cell that holds a quantity.
type amount struct {
	measure
	negative  bool
	digits    string
	exponent  int
	notations notation // those in which the digits make sense; none if the cell is no amount
}

// IsAmount reports whether a text could be a quantity, such as "12,5 mln zł".
func IsAmount(text string) bool { return amountOf(text).notations != 0 }

func amountOf(text string) amount {
	const maxBytes = 60
	if len(text) > maxBytes || !strings.ContainsAny(text, "0123456789") {
		return amount{}
	}
	// Drop a footnote's mark first, as in "120*" or "120¹". "$2" puts back the digit that was matched along with "¹".
	found := amountPattern.FindStringSubmatch(footnote.ReplaceAllString(OneLine(text), "$2"))
	if found == nil {
		return amount{}
	}
	sign := found[1]
	currency := found[2]
	digits := found[4]
	exponent := found[5]
	rest := found[7]
	// "010" is a code. Brackets mean a negative amount, and must come as a pair.
	if leadingZero.MatchString(digits[:min(2, len(digits))]) || (sign == "(") != strings.Contains(rest, ")") {
		return amount{}
	}
	m, ok := measureAfter(cmp.Or(strings.Replace(rest, ")", "", 1), currency))
	if !ok {
		return amount{}
	}
	m.unit = cmp.Or(m.unit, measureOf("", currency).unit) // "€12 million"
	a := amount{measure: m, negative: strings.Trim(sign, "+")+found[3]+found[6] != "", digits: digits}
	a.exponent, _ = strconv.Atoi(strings.TrimLeft(exponent, "eE"))
	if pointDigits.MatchString(a.digits) {
		a.notations |= decimalPoint
	}
	if commaDigits.MatchString(a.digits) {
		a.notations |= decimalComma
	}
	return a
}

// isAmbiguous reports whether the value depends on the notation, as that of 1.613 does.
func (a amount) isAmbiguous() bool {
	return a.notations == eitherNotation && strings.ContainsAny(a.digits, ".,")
}

// figure is the value of a cell.
type figure struct {
	text      string // as Go writes it; empty if there is none
	value     float64
	precision float64 // what its last digit is worth
}

// figureIn returns the value, in the given notation if the digits allow both.
func (a amount) figureIn(preferred notation) figure {
	point := ","
	if a.notations == decimalPoint || a.notations == eitherNotation && preferred == decimalPoint {
		point = "."
	}
	_, fraction, _ := strings.Cut(a.digits, point)
	// Read all digits as one whole number with a power of ten: "12,5 tys." is 125e2.
	digits := strings.Join(strings.FieldsFunc(a.digits, func(r rune) bool { return r < '0' || r > '9' }), "")
	power := a.power + a.exponent - len(fraction)
	value, _ := strconv.ParseFloat(digits+"e"+strconv.Itoa(power), 64)
	if value >= 1e18 || power < -30 { // an account's number, or noise
		return figure{}
	}
	if a.negative && value != 0 {
		value = -value
	}
	return figure{strconv.FormatFloat(value, 'f', -1, 64), value, math.Pow10(power)}
}
