package view_test

import (
	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/online"
	"okienko/internal/status/remote"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/plan"
)

// checklistAt is Online at one step, in an office with mail and a tested web computer.
func checklistAt(step string, r remote.WebReport, v remote.ProbeResult, msgs ...flow.Msg) flow.Model {
	s := town()
	s.Queue.Plan = example()
	s.Queue.Plan.StatusAddress = "https://kolejka.lesznowola.example/t/"
	s.Machines.Machines[3] = machine("m-4", "Serwer WWW", machines.Web, false)
	s.Bookings.Server = booking.MailServer{Address: "smtp.lesznowola.example:587", From: "wizyty@lesznowola.example", User: "wizyty", Password: booking.Sealed{Key: "key"}}
	free := online.FreeSlot{Service: s.Queue.Plan.Appointments[0].Services[0], At: morning}
	return window(s, health(), append([]flow.Msg{
		online.RunningPrograms{{Machine: "m-4", Program: "web"}}, press("tab_online"), pickIn("steps", step), online.MailChecked{Tag: 1},
		online.ChecksDone{Tag: 1, Reports: map[machines.ID]remote.WebReport{"m-4": r}, Probe: &v, FreeSlot: free},
	}, msgs...)...)
}

// untold is Online in an office that has booked since before it could give an address.
func untold(msgs ...flow.Msg) flow.Model {
	s := town()
	p := example()
	p.StatusAddress, p.Privacy, p.Sites[0].Address, p.Sites[0].Phone = "https://kolejka.example.pl/t/", plan.Privacy{}, "", ""
	s.Queue.Plan, s.Machines.Level = p, office.Level
	return window(s, health(), append([]flow.Msg{press("tab_online"), online.ChecksDone{Tag: 1}}, msgs...)...)
}

// onlineScenes returns the steps of the checklist for putting the office online.
func onlineScenes() map[string]flow.Model {
	fresh := remote.WebReport{Serving: remote.ListenSettings{Listen: ":8411"}}
	served := remote.WebReport{
		Serving: remote.ListenSettings{Listen: ":443", HTTPS: true}, Chosen: true, ServingInFile: true, File: "/etc/okienko-web/machine.yaml",
		Statement: remote.Statement{Contact: "Sekretariat", Email: "dostepnosc@lesznowola.example", Phone: "22 000 00 00", Published: "2026-09-01"},
	}

	silent := remote.ProbeResult{Address: remote.Problem{Key: "online.visit.no_answer", Kind: remote.SilentAddress, Detail: "dial tcp 192.0.2.7:443: i/o timeout"}}
	good := remote.ProbeResult{Certificate: remote.Certificate{Issuer: "Example CA", Ends: morning.Time().AddDate(0, 6, 0)}, Statement: true}
	refused := remote.WebReport{
		Serving: remote.ListenSettings{Listen: ":443", HTTPS: true, Automatic: remote.AutoCert{Name: "kolejka.lesznowola.example"}}, Chosen: true,
		Ordering: remote.AutoCertStatus{Next: morning.Time(), Problem: remote.Problem{Key: "acme.ports", Param: "kolejka.lesznowola.example", Detail: "192.0.2.7: Timeout during connect"}},
	}

	return map[string]flow.Model{
		"online-automatic":   checklistAt("certificate", refused, silent),
		"online-boards":      checklistAt("address", served, good, press("boards")),
		"online":             window(town(), health(), press("tab_online"), online.ChecksDone{Tag: 1}),
		"online-privacy":     untold(pickIn("steps", "privacy")),
		"online-buildings":   untold(pickIn("steps", "privacy"), press("next")),
		"online-notice":      checklistAt("privacy", served, good, press("privacy_form"), press("more")),
		"online-address":     checklistAt("address", served, silent),
		"online-certificate": checklistAt("certificate", fresh, silent, page.Chose{ID: "way", Option: 1}),
		"online-proxy":       checklistAt("certificate", fresh, good),
		"online-in-file":     checklistAt("certificate", served, good),
		"online-mail":        checklistAt("mail", served, good),
		"online-mail-trust":  checklistAt("mail", served, good, press("next"), online.MailChecked{Tag: 2, UntrustedFingerprint: booking.Digest("a") + booking.Digest("b")}),
		"online-microsoft":   checklistAt("mail", served, good, page.Chose{ID: "provider", Option: 1}),
		"online-google":      checklistAt("mail", served, good, page.Chose{ID: "provider", Option: 2}),
		"online-sms":         checklistAt("sms", served, good),
		"online-offers":      checklistAt("offers", served, good),
		"online-statement":   checklistAt("statement", served, good, press("links")),
		"online-booking":     checklistAt("booking", served, good),
	}
}
