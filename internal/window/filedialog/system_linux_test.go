package filedialog

import (
	"strings"
	"testing"

	"github.com/godbus/dbus/v5"

	"okienko/internal/sys/portal"
	"okienko/internal/ui/page"
	"okienko/test/kit/privatebus"
	"okienko/test/kit/suite"
)

// standIn is the desktop's portal. The dialog's title says what its user does.
type standIn struct{ bus *dbus.Conn }

func (p standIn) SaveFile(_, title string, options map[string]dbus.Variant) (dbus.ObjectPath, *dbus.Error) {
	const request = portal.Path + "/request/1"
	switch title {
	case "saves":
		uri := "file:///urz%C4%85d%20/" + options["current_name"].Value().(string)
		_ = p.bus.Emit(request, portal.Prefix+"Request.Response", uint32(0), map[string]any{"uris": []string{uri}})
	case "closes":
		_ = p.bus.Emit(request, portal.Prefix+"Request.Response", uint32(2), map[string]any{})
	default:
		_, _ = p.bus.ReleaseName(portal.Name)
	}
	return request, nil
}

func TestTheDesktopsDialog(t *testing.T) {
	suite.System(t, "D-Bus")
	bus := privatebus.Start(t, "DBUS_SESSION_BUS_ADDRESS")
	bus.Serve(standIn{bus.Conn}, portal.Name, portal.Path, portalChooser)
	for _, c := range []struct{ user, want string }{{"saves", "/urząd /800+.csv"}, {"closes", ""}, {"sees it crash", ""}} {
		paths, err := askSystem("", c.user, page.ChooseFile{Purpose: page.SaveFile, Name: "800+.csv", Endings: []string{".csv"}})
		if path := strings.Join(paths, "|"); path != c.want || (err != nil) != (c.user == "sees it crash") {
			t.Errorf("the user %s: %q, %v", c.user, path, err)
		}
	}
}

func TestOptionsHaveThePortalsTypes(t *testing.T) {
	_, options := portalCall(page.ChooseFile{Endings: []string{".csv"}})
	if got := dbus.SignatureOf(options["filters"], options["current_folder"], options["directory"]).String(); got != "a(sa(us))ayb" {
		t.Errorf("they are %s, want %q", got, "a(sa(us))ayb")
	}
}
