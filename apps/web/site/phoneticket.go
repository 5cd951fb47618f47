package site

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"okienko/apps/web/abuse"
	"okienko/cluster"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// A hall's display can show a QR code that changes from time to time. A resident who scans it gets
// the kiosk's menu on her phone, and takes a ticket there. The code shows that she is in the
// building.

// phoneOffice is the part of cluster.Client that tickets on the phone use.
type phoneOffice interface {
	PhoneOffer(context.Context, queue.PhoneCode) (cluster.PhoneOffer, error)
}

// phoneRequest is a request for the page that a display's code opens.
type phoneRequest struct {
	*request
	ctx    context.Context
	code   queue.PhoneCode // the display's code
	ticket holder          // of the ticket that this page issues
}

// phoneRoutes adds the page on which a phone takes a ticket. A scan is redirected to a URL that
// ends with the random secret of the future ticket. So the page issues one ticket, however often
// and in however many tabs it is loaded or sent, without a cookie or script.
func (s *Site) phoneRoutes() {
	requests := abuse.NewLimiter(300, 200*time.Millisecond) // a hall on its Wi-Fi is one address
	route := func(pattern string, handler func(*phoneRequest)) {
		s.handle(pattern, func(req *request) {
			ctx, cancel := context.WithTimeout(req.r.Context(), 10*time.Second)
			defer cancel()

			secret := req.r.PathValue("ticket")
			p := &phoneRequest{request: req, ctx: ctx, code: queue.PhoneCode(strings.ToUpper(req.r.PathValue("code")))}
			p.ticket, _ = req.holderOf(secret)
			// A phone's ticket is identified by the digest of its secret. Other codes, such as a short one, will not do.
			hasWrongTicket := secret != "" && !p.ticket.id.IsDigest()
			if !p.code.WellFormed() || hasWrongTicket {
				req.showNotFound()
				return
			}

			allowed := requests.Allow(req.clientAddress(), time.Now())
			if !allowed {
				req.showTooMany()
				return
			}
			handler(p)
		})
	}

	route("GET /"+plan.PhonePath+"{code}", func(req *phoneRequest) { req.redirect(plan.PhonePath + string(req.code) + "/" + rand.Text()) })
	route("GET /"+plan.PhonePath+"{code}/{ticket}", (*phoneRequest).show)
	route("POST /"+plan.PhonePath+"{code}/{ticket}", (*phoneRequest).issue)
}

// phonePage is the data of pages/phone.html.
type phonePage struct {
	Building string       // if the office has several
	Alert    *alertNotice // nil unless an alert has stopped the queues
	Groups   []phoneGroup
	Open     bool   // some service gives tickets
	Ends     string // the time of day until which the code is valid

	Number, Link string // of the ticket, once it is taken
}

type phoneGroup struct {
	Name     string
	Services []phoneChoice
}

type phoneChoice struct {
	queueLine
	ID   plan.ServiceID
	Open bool
}

// show shows the ticket's number if it was taken already, or else the menu.
func (req *phoneRequest) show() {
	if t := req.tickets[req.ticket.key]; t != nil { // no redirect, which would trap the back button
		req.render(http.StatusOK, "phone", page{Title: req.t("phone.taken"), Data: phonePage{Number: t.Number, Link: req.link(req.ticket.path)}})
	} else if offer, ok := req.offer(); ok {
		req.list(http.StatusOK, offer)
	}
}

// offer asks the office what the display's code offers. If the code gives no tickets, it tells the
// visitor and returns false.
func (req *phoneRequest) offer() (offer cluster.PhoneOffer, ok bool) {
	if req.stale {
		req.showMessage(http.StatusServiceUnavailable, "site.not_now", "phone.use_kiosk")
		return offer, false
	}

	offer, err := req.site.cfg.Client.PhoneOffer(req.ctx, req.code)
	if err == nil {
		return offer, true
	}

	refused, isRefusal := errors.AsType[*cluster.RefusedError](err)
	if !isRefusal {
		req.showUnavailable(err)
		return offer, false
	}
	answered := req.refuseCode(queue.Code(refused.Code))
	if !answered {
		req.showMessage(http.StatusServiceUnavailable, "site.not_now", "phone.use_kiosk")
	}
	return offer, false
}

// refuseCode tells the visitor and returns true if the refusal why is about the display's code.
// Otherwise it writes nothing.
func (req *phoneRequest) refuseCode(why queue.Code) bool {
	switch why {
	case queue.NoPhoneTickets:
		req.showMessage(http.StatusGone, "phone.off", "phone.use_kiosk")
	case queue.PhoneCodeIsOld, queue.PhoneCodeUsedUp:
		req.showMessage(http.StatusGone, "phone.old", "phone.old_advice")
	default:
		return false
	}
	return true
}

// offerOf returns the current status and wait of a service, or false if no queue lists it.
func (req *request) offerOf(id plan.ServiceID) (public.ServiceOffer, bool) {
	for _, q := range req.live.Queues {
		if i := slices.IndexFunc(q.Services, func(o public.ServiceOffer) bool { return o.Service == id }); i >= 0 {
			return q.Services[i], true
		}
	}
	return public.ServiceOffer{}, false
}

// list shows the kiosk's menu on one page: the services of its first page, and then its groups.
func (req *phoneRequest) list(status int, offer cluster.PhoneOffer, mistakes ...formError) {
	p := phonePage{Ends: req.clock(offer.Ends)}
	if site, known := req.office.Site(offer.Site); known && len(req.office.Sites) > 1 {
		p.Building = req.name(site.Name)
	}

	ungrouped := slices.DeleteFunc(slices.Clone(offer.Menu), func(item plan.MenuItem) bool { return item.Service == "" })
	// The single services form a first group without a name. Met again in the menu, they have no Items and add nothing.
	groups := []plan.MenuItem{{Items: ungrouped}}
	for _, item := range append(groups, offer.Menu...) {
		group := phoneGroup{Name: req.name(item.Name)}
		for _, id := range plan.ServicesOf(item.Items) {
			o, served := req.offerOf(id)
			if !served {
				continue
			}
			c := phoneChoice{queueLine: req.serviceLine(o), ID: id, Open: o.Status == public.Open}
			p.Open = p.Open || c.Open
			if o.Status == public.Alert {
				p.Alert = req.alertNotice(req.siteOf(id))
			}
			group.Services = append(group.Services, c)
		}
		if len(group.Services) > 0 {
			p.Groups = append(p.Groups, group)
		}
	}

	req.render(status, "phone", page{Title: req.t("phone.title"), Errors: mistakes, Data: p})
}

// issue handles the form, and issues the ticket. It does not send a command that the public data
// already rules out, so that nobody can fill the log with refusals.
func (req *phoneRequest) issue() {
	service := plan.ServiceID(req.r.PostForm.Get("service"))
	if req.tickets[req.ticket.key] != nil {
		req.redirectToTicket(service)
		return
	}

	offer, ok := req.offer()
	if !ok {
		return
	}

	o, _ := req.offerOf(service)
	if o.Status == public.Open && slices.Contains(plan.ServicesOf(offer.Menu), service) {
		answer, err := req.sendIssue(queue.IssueToPhone{
			Ticket:  req.ticket.id,
			Code:    req.code,
			Service: service,
			Lang:    req.lang,
			Told:    public.Answer{Offer: o.Offer}.Told(),
			Visitor: req.visitorID(),
		})
		switch {
		case err != nil:
			req.showUnavailable(err) // trying again shows the ticket, if there is one
			return
		case answer.Refusal == nil, answer.Refusal.Code == queue.TicketExists:
			req.redirectToTicket(service)
			return
		case answer.Refusal.Code == queue.PhoneShareUsed:
			req.list(http.StatusConflict, offer, formError{Text: req.t("refusal.phone_share_used")})
			return
		}

		answered := req.refuseCode(answer.Refusal.Code)
		if answered {
			return
		}
		req.refresh() // so that the list shows what has changed
	}
	req.list(http.StatusConflict, offer, formError{Text: req.t("phone.refused")})
}

// sendIssue sends the command. If the office's feature level is too low for its field Visitor, it
// sends it again without.
func (req *phoneRequest) sendIssue(c queue.IssueToPhone) (office.Answer, error) {
	answer, err := req.site.cfg.Client.Do(req.ctx, c)
	if errors.Is(err, cluster.ErrLevelTooLow) {
		c.Visitor = ""
		return req.site.cfg.Client.Do(req.ctx, c)
	}
	return answer, err
}

// redirectToTicket redirects to the ticket's page. It first waits until the snapshot has the
// ticket, or that page would report it as gone.
func (req *phoneRequest) redirectToTicket(chosen plan.ServiceID) {
	req.refresh()
	for req.tickets[req.ticket.key] == nil {
		select {
		case <-req.replaced:
			req.refresh()
		case <-req.ctx.Done():
			req.showUnavailable(context.Cause(req.ctx))
			return
		}
	}

	if req.tickets[req.ticket.key].Service != chosen { // another tab was quicker
		req.show()
		return
	}
	req.redirect(req.ticket.path)
}
