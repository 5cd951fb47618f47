package contenttest

import (
	"errors"

	"okienko/internal/sheets/table"
	"okienko/internal/text/textfile"
	"okienko/office"
	"okienko/office/signage"
)

// ReportSource lets a member report on the office's first source.
func (w *Window) ReportSource(failure signage.Failure, d *signage.Data) {
	w.t.Helper()
	w.report(signage.ReportSource{Failure: failure, Data: d})
}

// report completes a report on the office's first source, and applies it.
func (w *Window) report(report signage.ReportSource) {
	w.t.Helper()
	report.Machine = "a"
	report.Source = w.State.Signage.Sources[0].ID
	report.Address = w.State.Signage.Sources[0].Address
	for _, c := range []office.Command{signage.LeaseSources{Machine: "a"}, report} {
		if r := w.apply(office.Envelope{Origin: "a", Client: "member", Own: true, Command: c}).Refusal; r != nil {
			w.t.Fatalf("%s is refused: %v", c.Kind(), r)
		}
	}
}

// ReportSheet lets a member read a file as the office's first source.
func (w *Window) ReportSheet(file string) {
	w.t.Helper()
	d, err := table.ReadSource([]byte(file), w.State.Signage.Sources[0].Origin)
	if ambiguous, ok := errors.AsType[*textfile.AmbiguousError](err); ok {
		w.report(signage.ReportSource{Failure: signage.UnknownEncoding, Sample: ambiguous.Letters()})
		return
	}
	if err != nil {
		w.t.Fatal(err)
	}
	w.ReportSource("", &d)
}

// ReportInvalidText lets a member report data whose encoding has to be chosen.
func (w *Window) ReportInvalidText(d *signage.Data, sample string) {
	w.t.Helper()
	w.report(signage.ReportSource{Data: d, Sample: []byte(sample)})
}
