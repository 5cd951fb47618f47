package site

import (
	"cmp"
	"net/http"

	"okienko/internal/text/privacynotice"
	"okienko/office/public"
)

// showPrivacy shows the privacy notice, whose templates are in package privacynotice.
func showPrivacy(req *request) {
	p := privacynotice.Facts{
		Privacy: req.office.Privacy,
		Phone:   req.officePhone(),
		Mails:   req.office.Mails,
		Texts:   req.office.SMSCountry != "",
		Pushes:  req.offersPush(),
		Abroad:  req.office.Abroad(),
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
