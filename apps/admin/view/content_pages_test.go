package view_test

import (
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/preview"
)

const mailedNotice = `Od: Jan Wrona <jan@ops.example>
Do: Ewa Lis
Temat: PD: dowóz obiadów

Dowóz obiadów dla seniorów
Od grudnia Ośrodek Pomocy Społecznej dowozi obiady osobom starszym, które mieszkają samotnie. Obiady przyjeżdżają w dni robocze, między południem a drugą.

Wniosek można złożyć w pokoju 12 albo przez telefon. Pracownik socjalny odwiedzi Cię w ciągu tygodnia i pomoże wypełnić dokumenty.

Obiad kosztuje osiem złotych. Osoby o najniższych dochodach nie płacą nic. Opłatę wnosi się raz w miesiącu, w kasie ośrodka albo przelewem.

Jeśli wyjeżdżasz albo idziesz do szpitala, zadzwoń dzień wcześniej. Za odwołane obiady nie zapłacisz, a dowóz wznowimy, gdy tylko wrócisz do domu.

Szukamy też wolontariuszy z własnym samochodem. Zwracamy koszty paliwa, a trasy układamy tak, żeby nie zajmowały więcej niż godzinę dziennie.

> Lista na grudzień:
> Jan Przykładowy, 44051401359, cukrzyca`

// The editor pastes a mail, goes back to the whole text, is stopped, and later undoes a correction.
func TestAllPagesOfAnItem(t *testing.T) {
	w := contenttest.Open(t, true)
	scenes := map[string]flow.Model{}
	w.Templates = preview.Templates
	w.Restart()
	w.SignIn(contenttest.Editor)

	w.Clipboard.Text = mailedNotice
	w.Press("paste")
	scenes["pasted"] = withPreview(t, w, "")

	w.Press("as_pasted")
	w.Type("title", "Dowóz obiadów")
	w.Press("publish")
	scenes["pesel"] = withPreview(t, w, "")

	w.Press("discard", "paste", "first_line", "publish")
	scenes["list"] = withPreview(t, w, "")

	w.Press("edit")
	w.Type("text", "Wniosek można złożyć w pokoju 12.")
	w.Press("publish", "undo")
	scenes["undo"] = withPreview(t, w, "")

	checkScenes(t, "pages-", scenes, "list", "undo")
}
