package days

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/test/kit/typedsource"
)

// readers matches the packages that show hours or rooms to people, such as okienko/apps/kiosk/flow.
var readers = regexp.MustCompile(`^okienko/(apps/(kiosk|hall|desk|web|admin/flow/(overview|calendareditor))|` +
	`internal/(mail|text|ui|signage|status|devices|machine/offline)|office/(public|forecast|staffing|advice))(/|$)`)

// raw lists the facts that plan.Day resolves, and the functions that give one of them alone.
var raw = strings.Fields(`
	plan.Plan.Hours plan.Plan.Absences plan.Site.Hours plan.Unit.Hours plan.Offer.Hours
	plan.Service.Hours plan.Service.Exceptions plan.Service.Resting
	plan.Department.Room plan.Department.Floor plan.Desk.Room plan.Desk.Floor
	plan.Plan.HoursOf plan.Plan.HoursOfUnit plan.Plan.ServiceHours plan.Plan.BookableHours plan.Plan.Absent plan.Plan.Rests
	plan.Plan.ServiceLocation plan.Plan.DeskLocation plan.Plan.DepartmentLocation
	queue.PlannedSpan queue.AbsentOn queue.DayOfReturn
`)

// mayReadRaw reports whether a file makes a plan, or groups services by their weekly hours.
func mayReadRaw(path string) bool {
	if path == "apps/admin/flow/calendareditor/change.go" || path == "apps/desk/flow/appointments/withoutabsences.go" {
		return true
	}
	return strings.Contains(path, "test/") || path == "office/public/quiet.go"
}

// planted is added to one file, so that the search is seen to find a field, a method and a function.
const (
	plantedIn = "office/forecast/offer.go"
	planted   = `
func planted(p *plan.Plan) { _, _, _ = p.Desks[0].Room, p.HoursOf(""), queue.AbsentOn }
`
)

func TestNoChannelReadsTheRawHoursOrRooms(t *testing.T) {
	source := typedsource.Load(t, readers, func(path, text string) string {
		if path == plantedIn {
			text += planted
		}
		return text
	})

	var found []string
	for pkg := range source.Files {
		source.Inspect(pkg, func(n ast.Node, around []ast.Node) {
			name := nameOf(source, n)
			if !slices.Contains(raw, name) || mayReadRaw(source.Positions.File(n.Pos()).Name()) {
				return
			}
			if f, is := around[1].(*ast.FuncDecl); is && f.Name.Name == "planted" {
				found = append(found, name)
				return
			}
			t.Errorf("%s reads %s, want it to ask plan.Day", source.Where(n), name)
		})
	}

	if want := []string{"plan.Desk.Room", "plan.Plan.HoursOf", "queue.AbsentOn"}; !slices.Equal(found, want) {
		t.Errorf("found %v in the planted function, want %v", found, want)
	}
}

// nameOf returns the function, field or method that a node uses, as raw spells it.
func nameOf(source *typedsource.Source, n ast.Node) string {
	switch n := n.(type) {
	case *ast.Ident:
		if f, is := source.Uses[n].(*types.Func); is && f.Signature().Recv() == nil {
			return f.Pkg().Name() + "." + f.Name()
		}
	case *ast.SelectorExpr:
		if owner := source.TypeOf(n.X); owner != nil {
			return strings.TrimPrefix(types.TypeString(owner, (*types.Package).Name), "*") + "." + n.Sel.Name
		}
	}
	return ""
}
