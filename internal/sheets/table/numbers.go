package table

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/sheets/table/headings"
)

// style is a set of ways to write numbers.
type style int

const (
	decimalPoint style = 1 << iota // 1,234.5
	decimalComma                   // 1.234,5 and 1 234,5
	eitherStyle  = decimalPoint | decimalComma
)

const units = `%|zł|PLN|EUR|USD|€|\$|£`

var (
	// amount matches a sign, a unit, a sign, digits with their separators, an exponent, a sign and a unit.
	amount      = regexp.MustCompile(`^([-−–(]?) ?(` + units + `)? ?(-?)([\d.,](?:[\d.,'’ ]*\d)?)([eE][-+]?\d\d?)?(-?)\)? ?(` + units + `)?\)?$`)
	pointDigits = regexp.MustCompile(`^(\d+|[1-9]\d{0,2}([ ,'’]\d{3})+|\.\d+$)(\.\d+)?$`)
	commaDigits = regexp.MustCompile(`^(\d+|[1-9]\d{0,2}([ .'’]\d{3})+)(,\d+)?$`)

	code    = regexp.MustCompile(`^0\d`)
	noValue = regexp.MustCompile(`^(\.+|\*+|…|#[A-ZĄ-Ż/0]+[!?]?)$`)
)

// number is a cell that holds an amount.
type number struct {
	negative               bool
	digits, exponent, unit string
	styles                 style // in which digits make sense
}

func (c cell) number() (n number, ok bool) {
	found := amount.FindStringSubmatch(c.text)
	if found == nil || code.MatchString(found[4]) || strings.Contains(c.text, "(") != strings.Contains(c.text, ")") {
		return n, false
	}
	n = number{negative: found[1]+found[3]+found[6] != "", digits: found[4], exponent: found[5], unit: found[2] + found[7]}
	if pointDigits.MatchString(n.digits) {
		n.styles |= decimalPoint
	}
	if commaDigits.MatchString(n.digits) && !c.typed {
		n.styles |= decimalComma
	}
	return n, n.styles != 0
}

func (c cell) isNumber() bool {
	_, ok := c.number()
	return ok
}

// in returns the number as signage.Grid has it. Zeros at its end stay, as in 12.50.
func (n number) in(s style) string {
	separators := []string{" ", "", "'", "", "’", "", ",", ""}
	if s == decimalComma {
		separators = []string{" ", "", "'", "", "’", "", ".", "", ",", "."}
	}
	text := strings.NewReplacer(separators...).Replace(n.digits)
	if n.exponent != "" || strings.HasPrefix(text, ".") {
		value, _ := strconv.ParseFloat(text+n.exponent, 64)
		text = strconv.FormatFloat(value, 'f', -1, 64)
	}
	if n.negative && strings.Trim(text, "0.") != "" {
		return "-" + text
	}
	return text
}

// holdsAmounts reports whether a column has mostly numbers, and no codes or telephone numbers.
func (c column) holdsAmounts() bool {
	isCode := func(c cell) bool { return code.MatchString(c.text) && strings.Trim(c.text, "0123456789 ") == "" }
	values := count(c.cells, func(c cell) bool { return len([]rune(c.text)) > 1 && !noValue.MatchString(c.text) && !c.isNumber() })
	numbers := count(c.cells, cell.isNumber)
	return numbers >= values && !slices.ContainsFunc(c.cells, isCode) && !headings.OfCodes(c.name)
}

// styleOf returns the styles that some number in the columns proves.
func styleOf(columns ...column) (proved style) {
	for _, column := range columns {
		if !column.holdsAmounts() {
			continue
		}
		for _, c := range column.cells {
			if n, _ := c.number(); n.styles != eitherStyle && !c.typed {
				proved |= n.styles
			}
		}
	}
	return proved
}

// normalised rewrites a column's numbers. One that makes sense in both styles follows its column, else
// its table, else the custom of those who save such files. A unit that all have moves to the heading.
func (c column) normalised(ofTable style, english bool) (_ column, guess *Guess) {
	if !c.holdsAmounts() {
		return c, nil
	}
	usual, proved := styleOf(c), true
	if usual == 0 {
		usual = ofTable
	}
	if usual != decimalPoint && usual != decimalComma {
		if usual, proved = decimalComma, false; english {
			usual = decimalPoint
		}
	}
	unit, shared := c.unit()
	if !shared {
		return c, nil
	}
	if unit != "" && !strings.Contains(c.name, unit) {
		c.name = oneLine(c.name + " (" + unit + ")")
	}
	c.cells = slices.Clone(c.cells)
	for i, written := range c.cells {
		switch n, ok := written.number(); {
		case noValue.MatchString(written.text):
			c.cells[i].text = ""
		case ok && n.styles != eitherStyle:
			c.cells[i].text = n.in(n.styles)
		case ok:
			c.cells[i].text = n.in(usual)
			if !proved && guess == nil && n.in(decimalPoint) != n.in(decimalComma) {
				guess = &Guess{written.text, n.in(usual)}
			}
		}
	}
	return c, guess
}

// unit returns the unit of a column's numbers, if they all have the same or none has any.
func (c column) unit() (unit string, shared bool) {
	var all []string
	for _, c := range c.cells {
		if n, ok := c.number(); ok && (n.unit != "" || n.digits != "0") {
			all = append(all, n.unit)
		}
	}
	all = slices.Compact(all)
	return strings.Join(all, ""), len(all) <= 1
}
