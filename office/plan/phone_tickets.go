package plan

import "slices"

// A display can show a QR code with which residents take a ticket on their phones.

// PhonePath begins the path, below WebAddress, of the page that a display's code opens.
const PhonePath = "q/"

// GivesPhoneTickets reports whether the office has turned phone tickets on, and has the web pages
// for them.
func (p *Plan) GivesPhoneTickets() bool { return p.Rules.PhoneTickets && p.WebAddress() != "" }

// MenuIn returns the menu that a phone shows in a building: the kiosk's menu, limited to the
// services that are provided there.
func (p *Plan) MenuIn(site SiteID) []MenuItem { return p.WithoutResting(p.menuOf([]SiteID{site})) }

// ServicesOf returns the services of a menu and its groups, in order, each once.
func ServicesOf(menu []MenuItem) (all []ServiceID) {
	for _, item := range menu {
		for _, id := range append(ServicesOf(item.Items), item.Service) {
			if id != "" && !slices.Contains(all, id) {
				all = append(all, id)
			}
		}
	}
	return all
}
