package site

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/public"
)

// A board is a page that shows the calls on a television, in a hall or over a desk.
//
// Other live pages listen to a stream, but a board uses long polling. A response is never older
// than its request, so the board knows the age of its numbers without trusting a clock, a proxy or
// the connection.

func (s *Site) boardRoutes() {
	for _, path := range []string{plan.BoardsPath, strings.ToUpper(plan.BoardsPath)} { // a television's keyboard may type capitals
		s.handle("GET /"+path, listBoards)
		s.handle("GET /"+path+"/{$}", listBoards)
		s.mux.HandleFunc("GET /"+path+"/{name}", s.showBoard)
	}
	s.mux.HandleFunc("GET /"+plan.BoardsPath+"/{name}/next", s.serveNextBoard)
}

// inOfficeLanguage switches the request to the office's language, unless the address names a language,
// and returns the request. The browser's language is ignored, because on a television it is the
// factory's default.
func (req *request) inOfficeLanguage() *request {
	req.lang = cmp.Or(chosenLanguage(req.r), languageOfOffice(req.office))
	return req
}

// boardLink returns the link to a board. It names the language only if the request does, so that a
// bookmark follows the office's language.
func (req *request) boardLink(path string) string {
	link := req.link(plan.BoardsPath + "/" + path)
	if chosenLanguage(req.r) == "" {
		link, _, _ = strings.Cut(link, "?")
	}
	return link
}

// boardList is the data of the template "boards".
type boardList struct{ Halls, Desks []boardChoice }

type boardChoice struct{ Name, Link string }

// listBoards serves the page on which staff choose the board for a television.
func listBoards(req *request) {
	var list boardList
	req.inOfficeLanguage()
	for _, h := range req.office.Halls {
		list.Halls = append(list.Halls, boardChoice{req.name(h.Name), req.boardLink(h.ID.Board())})
	}
	for _, d := range req.live.Board.Desks {
		list.Desks = append(list.Desks, boardChoice{plan.DeskBoard(d.Number), req.boardLink(plan.DeskBoard(d.Number))})
	}

	req.sendBoardPage(http.StatusOK, "boards", page{Title: req.t("board.list"), Data: list})
}

// sendBoardPage is like render, for the layouts of pages/board.html.
func (req *request) sendBoardPage(status int, layout string, p page) {
	body, err := req.execute("board", layout, req.document(p))
	if err != nil {
		req.renderFailed(layout, err)
		return
	}
	req.send(status, htmlType, body)
}

// boardPage is the data of the template "board".
type boardPage struct {
	Screen boardScreen
	Lost   boardScreen // shown in place of Screen when the site stops answering
	Next   string      // link to serveNextBoard
	Made   string      // see boardVersion
}

// showBoard serves a board's page. It is not added with handle, because a television that is
// switched on before the office needs the script that waits for the office.
func (s *Site) showBoard(w http.ResponseWriter, r *http.Request) {
	req := s.newRequest(w, r).inOfficeLanguage()
	status := http.StatusOK
	location := req.findBoardLocation()
	if location.missing {
		status = http.StatusNotFound
	}

	p := boardPage{
		Screen: req.boardScreen(location, currentTurn()),
		Lost:   req.lostScreen(location),
		Next:   req.boardLink(r.PathValue("name") + "/next"),
		Made:   req.boardVersion(),
	}
	req.sendBoardPage(status, "board", page{Title: cmp.Or(location.name, req.t("board.title")), Data: p})
}

// boardVersion returns a value that changes when an open board must reload its page: after an
// upgrade, or when the office's branding or language changes.
func (req *request) boardVersion() string {
	return req.site.assets.version + req.brand.version + req.lang
}

// boardResponse is the response to one poll of assets/board.js.
type boardResponse struct {
	Made string `json:"made"`           // see boardVersion
	Seen string `json:"seen"`           // a hash of the HTML, which the board sends with its next request
	HTML string `json:"html,omitempty"` // left out if the board has it already
}

// serveNextBoard answers a poll as soon as the screen differs from the one that the board has seen,
// or else after streamTimes.hold.
func (s *Site) serveNextBoard(w http.ResponseWriter, r *http.Request) {
	req := s.newRequest(w, r).inOfficeLanguage()
	if req.office == nil { // send no screen, so that the board keeps its language, its look and any alert
		req.showUnavailable(nil)
		return
	}
	quotas := req.boardQuotas()
	admitted := s.streams.take(quotas)
	if !admitted {
		req.showTooMany()
		return
	}
	defer s.streams.release(quotas)

	seen := r.URL.Query().Get("seen")
	timeout := time.After(s.times.hold)
	timedOut := false
	response, err := req.boardResponse()
	for err == nil && response.Seen == seen && !timedOut {
		select {
		case <-r.Context().Done():
			return
		case <-s.stopped:
			req.showUnavailable(nil)
			return
		case <-timeout:
			timedOut = true
		case <-req.replaced:
			req.refresh()
		}
		response, err = req.boardResponse()
	}

	if err != nil {
		req.renderFailed("board", err)
		return
	}

	if response.Seen == seen {
		response.HTML = ""
	}
	body, _ := json.Marshal(response) // plain fields: it cannot fail
	req.send(http.StatusOK, jsonType, body)
}

// boardResponse renders the board's current screen. Boards at the same location share the result.
func (req *request) boardResponse() (boardResponse, error) {
	at := req.findBoardLocation()
	turn := currentTurn()
	render := func() (boardResponse, error) {
		html, err := req.execute("board", "screen", req.boardScreen(at, turn))
		sum := sha256.Sum256(html)
		return boardResponse{req.boardVersion(), hex.EncodeToString(sum[:8]), string(html)}, err
	}

	// Made-up names must not fill the cache. Nor must the turns of a whole weekend without a
	// member, during which the cache may not be replaced.
	if at.name == "" || req.stale {
		return render()
	}
	return req.cached(fmt.Sprint("board ", at.hall.ID, " ", at.desk.Number, " ", turn), render)
}

// turnSeconds is how long each page of a long list is shown, as on the hall's own display.
const turnSeconds = 10

// currentTurn returns a counter that rises every turnSeconds. A list of n pages shows page turn%n.
func currentTurn() int { return int(time.Now().Unix() / turnSeconds) }

// boardLocation is where a board is mounted: in a hall, or over a desk. It is zero while the office is
// not known.
type boardLocation struct {
	name    string // the hall's name or the desk's sign, translated
	site    plan.SiteID
	hall    public.Hall // zero over a desk
	desk    public.Desk // zero in a hall
	missing bool        // the office has no such hall or desk
}

// findBoardLocation looks up the desk or hall that the address names. A hall's name is matched exactly
// first, and then in any letter case.
func (req *request) findBoardLocation() boardLocation {
	if req.office == nil || req.live.Board.Desks == nil {
		return boardLocation{}
	}

	name := req.r.PathValue("name")
	for _, d := range req.live.Board.Desks {
		if name == plan.DeskBoard(d.Number) {
			department, _ := req.office.Department(d.Department)
			return boardLocation{name: req.localize(queuetext.DeskSign(d.Number, req.marker().room(d.OwnRoom))), site: department.Site, desk: d}
		}
	}

	i := slices.IndexFunc(req.office.Halls, func(h public.Hall) bool { return h.ID.Board() == name })
	if i < 0 {
		i = slices.IndexFunc(req.office.Halls, func(h public.Hall) bool { return strings.EqualFold(h.ID.Board(), name) })
	}
	if i < 0 {
		return boardLocation{missing: true}
	}

	h := req.office.Halls[i]
	return boardLocation{name: req.name(h.Name), site: h.Site, hall: h}
}
