package site

import (
	"cmp"
	"net/http"
	"time"

	"okienko/office/booking"
	"okienko/office/public"
)

// privacyPage is the data of pages/privacy.LANGUAGE.html. Like the accessibility statement it is a
// legal document, so each language has its own template. It mentions only the features that the
// office uses.
type privacyPage struct {
	public.Privacy
	Phone                            string
	Mails, Texts, Pushes             bool // the office sends mail, text messages and push notifications
	Abroad                           bool // Polish law does not apply, and the office may itself be outside the EEA
	Days                             int  // how long an appointment is stored after its time
	ClockJumpWorkDays, ClockJumpDays int  // how long it is stored, hidden, after the office's clock has jumped ahead
}

func showPrivacy(req *request) {
	p := privacyPage{
		Privacy:           req.office.Privacy,
		Phone:             req.officePhone(),
		Mails:             req.office.Mails,
		Texts:             req.office.SMSCountry != "",
		Pushes:            req.offersPush(),
		Abroad:            req.office.Abroad(),
		Days:              int(booking.KeepFor / (24 * time.Hour)),
		ClockJumpWorkDays: booking.ClockJumpWorkDays,
		ClockJumpDays:     booking.ClockJumpDays,
	}

	markLanguage := req.marker().untranslated
	p.Address = markLanguage(p.Address)
	p.Officer = markLanguage(p.Officer)
	p.Authority = markLanguage(p.Authority)
	p.Controller = cmp.Or(markLanguage(p.Controller), req.name(req.office.Name))
	req.render(http.StatusOK, "privacy."+req.lang, page{Title: req.t("site.privacy"), Indexed: true, Data: p})
}

// officePhone returns the phone number for a page that is not about one building: that of the first
// building. If the office has given none, or is not known yet, it returns the number in the
// accessibility statement.
func (req *request) officePhone() string {
	if req.office != nil && len(req.office.Sites) > 0 && req.office.Sites[0].Phone != "" {
		return req.office.Sites[0].Phone
	}
	return req.site.settings().Statement.Phone
}

// footerBuildings returns the buildings that the footer lists, at today's addresses.
func (req *request) footerBuildings() (list []public.Site) {
	if req.office == nil {
		return nil
	}
	for _, s := range req.office.Sites {
		if req.days.Plan != nil {
			s = req.cachedForMinute("address "+string(s.ID), func() public.Site { return withAddress(s, req.days.On(req.today()).SiteAddress(s.ID)) })
		}
		hasOfficePhone := s.Phone != "" && len(req.office.Sites) == 1
		if s.Address != "" || s.Map != "" || hasOfficePhone {
			list = append(list, s)
		}
	}
	return list
}
