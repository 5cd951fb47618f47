package site

import (
	"cmp"
	"net/http"
	"time"

	"okienko/office/booking"
	"okienko/office/public"
)

// privacyPage is the data of pages/privacy.LANGUAGE.html. Like the accessibility statement it is a legal document,
// which each language has whole. It names only what the office uses.
type privacyPage struct {
	public.Privacy
	Phone                  string
	Mails, Texts, Pushes   bool
	Abroad                 bool // Polish law does not apply, and the office may itself be outside the EEA
	Days                   int  // for which an appointment outlasts its time
	LeapWorkDays, LeapDays int  // for which it stays hidden after the office's clock has leapt ahead
}

func showPrivacy(v *visit) {
	p := privacyPage{Privacy: v.office.Privacy, Phone: v.officePhone(), Days: int(booking.KeepFor / (24 * time.Hour))}
	p.LeapWorkDays, p.LeapDays = booking.LeapWorkDays, booking.LeapDays
	p.Mails = v.office.Mails
	p.Texts = v.office.SMSCountry != ""
	p.Pushes = v.offersPush()
	p.Abroad = v.office.Abroad()
	markLanguage := v.marker().own
	p.Address = markLanguage(p.Address)
	p.Officer = markLanguage(p.Officer)
	p.Authority = markLanguage(p.Authority)
	p.Controller = cmp.Or(markLanguage(p.Controller), v.name(v.office.Name))
	v.render(http.StatusOK, "privacy."+v.lang, page{Title: v.t("site.privacy"), Indexed: true, Data: p})
}

// officePhone returns the number for a page that is about no one building. That of the accessibility statement
// serves until the office has given one, and while the office is not known.
func (v *visit) officePhone() string {
	if v.office != nil && len(v.office.Sites) > 0 && v.office.Sites[0].Phone != "" {
		return v.office.Sites[0].Phone
	}
	return v.site.settings().Statement.Phone
}

// footerBuildings returns the buildings that the footer lists, at today's addresses.
func (v *visit) footerBuildings() (list []public.Site) {
	if v.office == nil {
		return nil
	}
	for _, s := range v.office.Sites {
		if v.days.Plan != nil {
			s = cachedForMinute(v, "address "+string(s.ID), func() public.Site { return withAddress(s, v.days.On(v.today()).SiteAddress(s.ID)) })
		}
		hasOfficePhone := s.Phone != "" && len(v.office.Sites) == 1
		if s.Address != "" || s.Map != "" || hasOfficePhone {
			list = append(list, s)
		}
	}
	return list
}
