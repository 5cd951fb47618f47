package forms

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"okienko/office/plan"
)

// A path is the address of a value in a plan, such as "services[2].minutes". Problems, fields and the
// rows of the review all use paths, so that each can lead to the others.

// ItemPath returns the path of item i in the list at path, such as "services[2]".
func ItemPath(path string, i int) string { return path + "[" + strconv.Itoa(i) + "]" }

// IndexIn returns the index that follows a list's path, such as 3 in "services[3].name". It returns
// 0 if there is none.
func IndexIn(path, list string) int {
	rest := strings.TrimPrefix(path, list+"[")
	i, err := strconv.Atoi(rest[:max(0, strings.Index(rest, "]"))])
	if err != nil {
		return 0
	}
	return i
}

// IsWithin reports whether path is outer or lies below it.
func IsWithin(path, outer string) bool {
	rest, found := strings.CutPrefix(path, outer)
	return found && (rest == "" || rest[0] == '[' || rest[0] == '.')
}

// calendarPaths matches paths such as "absences[0]", "services[2].exceptions" and "sites[1].hours.closures[3].date".
var calendarPaths = regexp.MustCompile(`^((services\[\d+\]\.)?exceptions|absences|calendar|((sites|units)\[\d+\]\.)?hours\.(closures|special))(\[|$)`)

// IsCalendarPath reports whether the value at a path is edited in the calendar, and not in a form.
func IsCalendarPath(path string) bool { return calendarPaths.MatchString(path) }

// WithFormPaths adapts the problems that plan.Check has found to the forms, in place. Problems of
// holidays get the paths of their fields, and a role whose limit is not chosen yet asks for it.
func WithFormPaths(problems []plan.Problem) []plan.Problem {
	return withHolidayPaths(withLimitRequests(problems))
}

// HasProblemAt reports whether something is wrong at a path or below it.
func HasProblemAt(problems []plan.Problem, path string) bool {
	return slices.ContainsFunc(problems, func(p plan.Problem) bool { return IsWithin(p.Path, path) })
}
