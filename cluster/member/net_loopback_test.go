package member

import (
	"slices"
	"testing"
)

func TestAComputerWithoutANetworkOffersItsLoopback(t *testing.T) {
	if got := orLoopback(nil, "[::]:7411"); !slices.Equal(got, []string{"127.0.0.1:7411"}) {
		t.Errorf("without a network it offers %v", got)
	}
	if got := orLoopback([]string{"10.0.0.5:7411"}, "[::]:7411"); !slices.Equal(got, []string{"10.0.0.5:7411"}) {
		t.Errorf("with one it offers %v", got)
	}
}
