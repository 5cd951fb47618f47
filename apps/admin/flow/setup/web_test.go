package setup

import (
	"testing"

	"okienko/office/plan"
)

const webField = "office.status_address"

func TestAWebAddressIsTakenAsPeopleKnowIt(t *testing.T) {
	for typed, want := range map[string]string{
		"kolejka.gmina.example":             "https://kolejka.gmina.example/t/",
		" https://kolejka.gmina.example ":   "https://kolejka.gmina.example/t/",
		"https://kolejka.gmina.example/":    "https://kolejka.gmina.example/t/",
		"https://kolejka.gmina.example/t":   "https://kolejka.gmina.example/t/",
		"https://kolejka.gmina.example/t/":  "https://kolejka.gmina.example/t/",
		"":                                  plan.PageToCome,
		"gmina.example/kolejka":             "https://gmina.example/kolejka/t/",
		"http://serwer:8411":                "http://serwer:8411/t/",
		"https://gmina.example/bilet?code=": "https://gmina.example/bilet?code=",
	} {
		w := sit(t, town())
		w.pick(partsID, "office")
		w.write(webField, typed)
		if got := w.block(webField).Value; got != typed {
			t.Errorf("%q turns into %q while it is typed", typed, got)
		}
		w.apply()
		if got := w.office.Queue.Plan.StatusAddress; got != want {
			t.Errorf("%q is stored as %q", typed, got)
		}
	}
}

func TestWhatIsNoWebAddressIsNotCompleted(t *testing.T) {
	for _, typed := range []string{"", "kolejka", "https://", "https:/gmina.example", "urzad@gmina.example", "nie wiem."} {
		if got := ticketAddress(typed); got != typed {
			t.Errorf("%q becomes %q", typed, got)
		}
	}
}

func TestEveryProblemOfTheOfficeLeadsToItsField(t *testing.T) {
	fields := []string{"office.name.pl", webField}
	for i, want := range fields {
		w := sit(t, town())
		w.pick(partsID, "office")
		w.write(fields[0], "")
		w.write(fields[1], "kolejka")
		w.press(changesID)
		w.pick(changeRows, w.block(changeRows).Rows[i].ID)
		if got := w.page().Focus; got != want {
			t.Errorf("problem %d leads to %q, want %q", i, got, want)
		}
	}
}
