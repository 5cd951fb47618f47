package main

import "testing"

func TestOnlyTestsThatPassedAreCounted(t *testing.T) {
	events := `{"Action":"pass","Package":"okienko/a/b","Test":"TestGood"}
{"Action":"pass","Package":"okienko/a/b","Test":"TestBad/part"}
{"Action":"fail","Package":"okienko/a/b","Test":"TestBad"}
{"Action":"skip","Package":"okienko/c","Test":"TestGood"}
`
	const first, second = "| R1 | what | how | `a/b.TestGood` `a/b.TestBad` `c.TestGood` | ", "| R2 | what | why not | none | "
	got := withResults(first+"3 of 3 passed |\n"+second+"|\n", passedIn([]byte(events)))
	if want := first + "1 of 3 passed |\n" + second + "not tested |\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
