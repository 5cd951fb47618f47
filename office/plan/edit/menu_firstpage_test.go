package edit_test

import (
	"strings"
	"testing"

	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// menuOf parses a menu from words such as "a1 Cars( b1 b2 )", and adds its services to p. A word
// that ends in "(" opens a group, with "_" for a space in its name, and ")" closes it. Any other
// word is a service, whose first letter is its department. The service "z" is resting.
func menuOf(p *plan.Plan, words *[]string) (menu []plan.MenuItem) {
	for len(*words) > 0 {
		word := (*words)[0]
		*words = (*words)[1:]
		name, isGroup := strings.CutSuffix(word, "(")
		switch {
		case word == ")":
			return menu
		case isGroup:
			menu = append(menu, plan.MenuItem{Name: plan.Names{PL: strings.ReplaceAll(name, "_", " ")}, Items: menuOf(p, words)})
		default:
			p.Services = append(p.Services, plan.Service{ID: plan.ServiceID(word), Department: plan.DepartmentID(word[:1]), Resting: word == "z"})
			menu = append(menu, plan.MenuItem{Service: plan.ServiceID(word)})
		}
	}
	return menu
}

// wordsOf formats a menu as menuOf reads it.
func wordsOf(menu []plan.MenuItem) string {
	var words []string
	for _, item := range menu {
		if item.Service == "" {
			words = append(words, strings.ReplaceAll(item.Name.PL, " ", "_")+"( "+wordsOf(item.Items)+" )")
		} else {
			words = append(words, string(item.Service))
		}
	}
	return strings.Join(words, " ")
}

func TestATileChangesPage(t *testing.T) {
	first, other := edit.PutOnFirstPage, edit.PutAmongOthers
	for name, c := range map[string]struct {
		put        func(*plan.Plan, plan.ServiceID)
		menu, want string
	}{
		"there is room":           {first, "a Inne_sprawy( x b )", "a x Inne_sprawy( b )"},
		"it is there already":     {first, "x a G( x )", "x a G( x )"},
		"the page is full":        {first, "a b c d e f Inne_sprawy( g x )", "a b c d e x Inne_sprawy( f g )"},
		"a resting one gives way": {first, "a z c d e f Inne_sprawy( g x )", "a c d e f x Inne_sprawy( z g )"},
		"it had no tile":          {first, "a b c d e f g", "a b c d e x Inne_sprawy( f g )"},
		"there are only groups":   {first, "A( a ) B( b ) C( c ) D( d ) E( e ) F( f ) G( g x )", "x A( a ) B( b ) C( c ) D( d ) E( e ) Inne_sprawy( F( f ) G( g ) )"},
		"the eighth tile":         {other, "a b c d e f Inne_sprawy( g ) x", "a b c d e f Inne_sprawy( x g )"},
		"the others are full":     {other, "x Inne_sprawy( a b c d e f g )", "Inne_sprawy( x a b c d e Więcej_spraw( f g ) )"},
		"they were renamed":       {other, "x a Reszta( b c )", "a Reszta( x b c )"},
		"its department's group":  {other, "x A( a1 a2 ) X( x1 )", "A( a1 a2 ) X( x1 x )"},
		"never another's group":   {other, "x A( a1 a2 )", "A( a1 a2 ) Inne_sprawy( x )"},
		"it has a second tile":    {other, "x A( a x ) B( b )", "A( a x ) B( b )"},
	} {
		p, words := &plan.Plan{}, strings.Fields(c.menu)
		p.Menu = menuOf(p, &words)
		c.put(p, "x")
		if wordsOf(p.Menu) != c.want {
			t.Errorf("%s: got %s, want %s", name, wordsOf(p.Menu), c.want)
		}
	}
}
