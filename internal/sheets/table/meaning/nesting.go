package meaning

import (
	"regexp"
	"slices"
	"strings"
)

var (
	ofWhich      = regexp.MustCompile(`^(w tym|z tego|z czego|of which|у тому числі|з них)( |$)`)
	opensDetails = regexp.MustCompile(`(^| )(w tym|z tego|z czego|of which|у тому числі|з них)( na| m in)?$`)
	bulleted     = regexp.MustCompile(`^([-–—•·] ?\D|[-–—•·] |[a-z]\) )`)
	lowerCase    = regexp.MustCompile(`^\p{Ll}`)
	leadingCode  = regexp.MustCompile(`^(?i:dział |rozdział |rozdz\. )?(\d+(?:\.\d+)*|[IVX]+)[.)]? `)
	roman        = regexp.MustCompile(`^[IVX]+$`)
)

// nest moves under each row those that its wording or codes make its details, and returns the others.
func nest(all []*entry) (roots []*entry) {
	for len(all) > 0 {
		e, n := all[0], all[0].countDetails(all[1:])
		e.details = nest(all[1 : 1+n])
		roots = append(roots, e)
		all = all[1+n:]
	}
	return roots
}

// countDetails returns how many of the rows below e break it down.
// Codes decide first, as 80101 under 801. Then comes wording, as "– szkoły" under "Oświata". After a bare "w tym:" the
// rows count for as long as they fit into e's amount.
func (e *entry) countDetails(below []*entry) int {
	mayBeDetail := func(d *entry) bool { return !d.beginsSection && d.claim != partByEditor && d.claim < explicitSum }
	countWhile := func(match func(*entry) bool) (n int) {
		for n < len(below) && mayBeDetail(below[n]) && match(below[n]) {
			n++
		}
		return n
	}
	if len(below) == 0 || e.claim == sumByEditor && e.matchingDigits(below) > 0 {
		return 0
	}
	if e.claim == sumByEditor {
		return countWhile((*entry).isOfWhich)
	}
	if n := countWhile(func(d *entry) bool { return e.codeCovers(d) && e.isAtLeast(d) }); n > 0 && e.claim < explicitSum {
		return n
	}
	announced := e.announcesDetails || below[0].isOfWhich() && !e.isOfWhich()
	byWording := countWhile(func(d *entry) bool {
		lower := lowerCase.MatchString(d.label) && !lowerCase.MatchString(e.label)
		unnumbered := e.depth() > 0 && d.depth() == 0 && d.claim == noClaim
		listed := bulleted.MatchString(d.label) && !bulleted.MatchString(e.label)
		if d.isOfWhich() && !e.isOfWhich() {
			return true
		}
		isAnnouncedDetail := announced && (lower || unnumbered)
		return e.isAtLeast(d) && (listed || isAnnouncedDetail)
	})
	isCalledSum := e.claim >= qualifiedSum
	wordingSuffices := byWording > 0 && (e.announcesDetails || !isCalledSum)
	isLeadingTotal := e.announcesDetails && isCalledSum && e.row == 0 // "Ogółem, w tym:" heads the whole table
	if !announced || wordingSuffices || isLeadingTotal {
		return byWording
	}
	// Nothing shows where the details end but their sum.
	bySum := countWhile(func(d *entry) bool { return !d.announcesDetails && e.isAtLeast(below[:slices.Index(below, d)+1]...) })
	if e.announcesDetails || bySum > byWording && e.matchingDigits(below[:bySum]) > 0 {
		return bySum
	}
	return byWording
}

func (e *entry) isOfWhich() bool { return ofWhich.MatchString(normalize(e.label)) }

// depth counts the columns of codes up to the last that is filled: dział, rozdział, paragraf.
func (e *entry) depth() int {
	n := len(e.codes)
	for n > 0 && e.codes[n-1] == "" {
		n--
	}
	return n
}

func (e *entry) code() string {
	if n := e.depth(); n > 0 {
		return e.codes[n-1]
	}
	if found := leadingCode.FindStringSubmatch(e.label); found != nil {
		return found[1]
	}
	return ""
}

// codeCovers reports whether d is numbered as a part of e: 80101 of 801, 1.2 of 1, 3 of II, a of 3.
func (e *entry) codeCovers(d *entry) bool {
	const division, paragraph, chapter = 3, 4, 5 // digits in the budget's classification
	a, b := e.code(), d.code()
	switch n := e.depth(); {
	case a == "" || b == "" || d.depth() < n:
		return false
	case n > 0 && d.depth() > n:
		return d.codes[n-1] == "" || d.codes[n-1] == a
	case roman.MatchString(a):
		return !roman.MatchString(b)
	case hasLetters(a):
		return false
	}
	// Excel drops the zero of 010 and of 01030.
	isDivision := len(a) == division || len(a) == division-1
	isItsChapter := isDivision && len(b)-len(a) == chapter-division && strings.HasPrefix(b, a)
	isItsParagraph := e.depth() > 0 && len(a) == chapter && len(b) == paragraph
	isBudgetPart := (isItsChapter || isItsParagraph) && !strings.Contains(a+b, ".")
	isSubpoint := strings.HasPrefix(b, a+".")
	isLetter := len(b) == 1 && lowerCase.MatchString(b)
	return isSubpoint || isLetter || isBudgetPart
}
