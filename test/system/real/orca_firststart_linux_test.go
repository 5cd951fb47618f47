package real

import (
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"okienko/test/kit/label"
	"okienko/test/kit/loopback"
	"okienko/test/kit/suite"
)

func TestOrcaLeadsThroughTheFirstStart(t *testing.T) {
	suite.Real(t, "Orca")
	l := newListener(t)
	program, err := filepath.Abs(checkout + "/build/bin/real/okienko-admin")
	check(t, err)
	l.startOrca()
	l.begin("admin opens")
	l.start("admin", program, write(t, l.Dir+"/admin/machine.yaml", "listen: "+loopback.Address()+"\n"))
	l.hears(managerTitle, label.Of("welcome.way_join"))
	l.seek("Down", label.Of("welcome.way_new"))
	l.press("Return", label.Of("welcome.field_office"))
	l.press("Return", label.Of("welcome.line_no_office"))
	l.write("Urzad Gminy")
	l.press("Return", label.Of("welcome.field_manager"))
	l.write("Zofia Maj")
	l.press("Return", label.Of("pin.field_new"))
	l.write("735281")
	l.press("Return", label.Of("pin.field_again"))
	l.write("735281")
	l.press("Return", label.Of("welcome.title_key"))
	paper := l.copiesTheKey()
	l.seek("Tab", label.Of("welcome.do_written"))
	l.press("space", label.Of("welcome.check_lead"))
	l.typesTheGroupAskedFor(paper)
	l.press("Tab", "entry")
	l.typesTheGroupAskedFor(paper)
	l.press("Return", label.Of("setup.field.guide_kind"))
}

var (
	keyLine    = regexp.MustCompile(`\d: ([0-9A-Z,. ]+)`)
	askedGroup = regexp.MustCompile(label.Of("welcome.field_group", "Line", `(\d)`, "Place", `(\d)`))
)

// copiesTheKey returns the groups of the recovery key as they were heard, by the number of their line.
func (l *listener) copiesTheKey() map[string][]string {
	paper := map[string][]string{}
	l.seek("Tab", "K, E, Y")
	for _, number := range []string{"1", "2", "3"} {
		l.press("Tab", number+": ")
		paper[number] = strings.Split(strings.ReplaceAll(keyLine.FindStringSubmatch(l.heard)[1], ", ", ""), ". ")
	}
	return paper
}

func (l *listener) typesTheGroupAskedFor(paper map[string][]string) {
	until(l.t, "a group is asked for", func() bool { return askedGroup.MatchString(l.listen()) })
	asked := askedGroup.FindStringSubmatch(l.heard)
	place, err := strconv.Atoi(asked[2])
	check(l.t, err)
	l.write(paper[asked[1]][place-1])
}
