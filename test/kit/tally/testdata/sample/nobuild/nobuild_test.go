package nobuild

var _ = missing
