package table

import (
	"regexp"
	"slices"
	"strings"

	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/textmatch"
	"okienko/office/signage"
)

// surroundingText collects the texts above and below a table, and sorts them into a title, text to show, and
// text to set aside.
type surroundingText struct {
	title string
	text  []string
	below int      // how many of text are below the table
	aside []string // formalities and signatures, which no screen shows
}

var (
	// formality matches the folded start of a formality: a line that says which document the table
	// belongs to, such as "Załącznik nr 2", and nothing about its contents.
	formality = regexp.MustCompile(`^(zalacznik|tabela( nr)? \d+\.?$|do (uchwaly|zarzadzenia)|додаток|annex\b)`)

	// formalityContinuation matches a further line of a formality, such as "z dnia 5 maja".
	formalityContinuation = regexp.MustCompile(`^(nr|do|z dnia|w sprawie|rady|wojta|burmistrza|prezydenta|zarzadu|starosty|до|від) `)

	// signed matches the folded start of a signature, such as "sporzadzil" or "(-)".
	signed = regexp.MustCompile(`^((sporzadzil|opracowal|zatwierdzil)a?\b|podpis\b|[(/]-[)/]|(prepared|approved) by |підпис( |:|$))`)

	// postTitle matches a folded text that begins with a post, such as "wojt gminy".
	postTitle = regexp.MustCompile(`^(wojt|burmistrz|prezydent|starosta|skarbnik|sekretarz|przewodniczac[ay]|dyrektor|kierownik)\b`)

	// properName matches up to eight capitalised words and titles, such as "mgr Jan Nowak".
	properName = regexp.MustCompile(`^((mgr|inż\.|dr|i|w|\p{Lu}[\p{Ll}.]*)[ :-]*){1,8}$`)

	// openEnd matches a line that cannot end a title, such as "Dochody i".
	openEnd = regexp.MustCompile(`(?i)([,:–-]| (i|oraz|w|z|na|za|do|od|dla|według|and|of|in|for|by|і|та|у|в|на|за|щодо))$`)

	// openStart matches a line that cannot begin a title, such as "w 2026 r." or "Gminy Lipowo".
	openStart = regexp.MustCompile(`^(\p{Ll}|(19|20)\d\d\b|(?i:oraz|w|z|na|za|do|od|dla|według|wg|gminy|miasta|powiatu|województwa|and|of|in|for|by|та|у|в|на|за|щодо) )`)
)

func isFormality(text string) bool { return formality.MatchString(textmatch.Fold(text)) }

// isSignature reports whether text is a signature, such as "Wójt Gminy", rather than a remark, such
// as "Wójt przyjmuje w środy". A bare name, such as "Jan Nowak", is a signature only if the line
// above is one.
func isSignature(text string, belowSignature bool) bool {
	folded := textmatch.Fold(text)
	if signed.MatchString(folded) {
		return true
	}
	mayBeSigner := belowSignature || postTitle.MatchString(folded)
	return mayBeSigner && properName.MatchString(text)
}

// isUninformative reports whether a row is a ruled line ("-----"), only repeats merged cells, or
// only states unit. Throughout this file, unit is one such as "tys. zł" that addUnit has already
// put into the columns' headings, or "".
func isUninformative(r row, unit string) bool {
	text := r.String()
	isRuledLine := !strings.ContainsFunc(text, textmatch.IsWordRune)
	isRepetition := !slices.ContainsFunc(r.cells, cell.hasUnmergedText)
	if isRuledLine || isRepetition {
		return true
	}
	return unit != "" && meaning.WithoutUnit(text) == "" && meaning.UnitIn(text) == unit
}

// addAbove adds the rows above a table. The first line becomes the title, together with the lines
// that finish its sentence. For example, "Załącznik nr 2" is set aside, "Wydatki gminy" and "w 2026
// r." make one title, and "Stan na 30 czerwca" becomes the text.
func (l *surroundingText) addAbove(rows []row, unit string) {
	// titleEnd is the sheet's line on which the title ends so far. It is zero before the title, and
	// once another line has closed it.
	titleEnd := 0
	inFormality := false
	for _, r := range rows {
		if isUninformative(r, unit) {
			continue
		}

		whole := r.String()
		text := withoutUnit(r.caption(), unit)
		if r.caption() == "" && !strings.Contains(whole, ":") { // a title may be spread over cells
			text = whole
		}

		inFormality = isFormality(whole) || inFormality && formalityContinuation.MatchString(textmatch.Fold(whole))

		// After a title in capitals, "I WYDATKI" begins with the Polish "and". After any other, "I"
		// is a Roman numeral.
		capitalI := strings.HasPrefix(text, "I ") && l.title == strings.ToUpper(l.title)
		isNearTitle := titleEnd > 0 && r.line <= titleEnd+2 // one empty line may lie between
		joinsSentence := openEnd.MatchString(l.title) || openStart.MatchString(text) || capitalI
		goesOn := isNearTitle && joinsSentence
		isTitleComplete := l.title != "" && !goesOn

		switch {
		case inFormality && !goesOn, signed.MatchString(textmatch.Fold(whole)):
			l.aside = append(l.aside, whole)
			titleEnd = 0
		case text == "", IsRemark(text), isTitleComplete:
			l.text = append(l.text, whole)
			titleEnd = 0
		default:
			l.title = strings.TrimSpace(l.title + " " + text)
			titleEnd = r.line
			// A remark in a cell beside the title, such as "Stan na 30 czerwca", goes into the text.
			for _, c := range r.cells {
				if c.hasOwnText() && IsRemark(c.text) && !isSignature(c.text, false) {
					l.text = append(l.text, c.text)
				}
			}
		}
	}
}

// addBelow adds the rows below a table. It sets signatures aside, and drops the cells that lie in
// the unchosen columns.
func (l *surroundingText) addBelow(rows []row, unit string, unchosen []column) {
	inSignature := false
	for _, r := range rows {
		r.cells = slices.Clone(r.cells)
		for _, c := range unchosen {
			if c.index < len(r.cells) {
				r.cells[c.index] = cell{}
			}
		}

		if isUninformative(r, unit) {
			continue
		}

		inSignature = isSignature(r.String(), inSignature)
		if inSignature {
			l.aside = append(l.aside, r.String())
		} else {
			l.text = append(l.text, r.String())
			l.below++
		}
	}
}

// setSurroundingText sets a table's Title, Text and Below, and adds notes that name the lines which
// were set aside or had no room.
func (t *Table) setSurroundingText(f frame, shown []column, unit string) {
	var l surroundingText
	for _, r := range f.earlier {
		l.aside = append(l.aside, r.String())
	}
	l.addAbove(f.titles, unit)
	// Pass the columns that are not shown, except the first: ordinary footnotes begin there, and
	// must be kept.
	unchosen := slices.DeleteFunc(f.columns()[1:], func(c column) bool {
		return slices.ContainsFunc(shown, func(s column) bool { return s.index == c.index })
	})
	l.addBelow(f.footnotes, unit, unchosen)

	t.Title = meaning.Shortened(l.title, signage.MaxTitle)
	if t.Title != l.title { // what was cut off a long title opens the text
		rest := strings.TrimPrefix(l.title, strings.TrimSuffix(t.Title, "…"))
		l.text = slices.Insert(l.text, 0, "…"+strings.TrimLeft(rest, ",;:. "))
	}

	room := signage.MaxText - len([]rune(t.Title+"\n")) // setCaption joins title and text, so they share one limit
	t.Text = meaning.Shortened(strings.Join(l.text, "\n"), room)

	// Below is what Text has after the lines from above the table. The shortening may have left
	// nothing of it, or just "…".
	above := strings.Join(l.text[:len(l.text)-l.below], "\n")
	if rest, found := strings.CutPrefix(t.Text, above); found && rest != "…" {
		t.Below = strings.TrimSpace(rest)
	}

	t.note(NoteAside, l.aside...)
	t.note(NoteLines, slices.DeleteFunc(l.text, func(line string) bool { return strings.Contains(t.Text, line) })...)
}

// Texts returns the texts to show above and below the table.
func (t Table) Texts() (text, footnote string) {
	return strings.TrimSpace(strings.TrimSuffix(t.Text, t.Below)), t.Below
}
