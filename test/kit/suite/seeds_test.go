package suite_test

import (
	"slices"
	"testing"

	"okienko/test/kit/suite"
)

// trial is a test whose failure does not fail the real one.
type trial struct {
	testing.TB
	failed bool
}

func (t *trial) Failed() bool { return t.failed }

func TestAFailingSeedIsTriedFirstFromThenOn(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		seed   string
		faulty uint64
		want   []uint64
	}{
		{"", 0, []uint64{1, 2, 3}},
		{"70", 0, []uint64{70, 71, 72}},
		{"80", 81, []uint64{80, 81}},
		{"", 81, []uint64{81}},
		{"", 0, []uint64{81, 1, 2, 3}},
	} {
		t.Setenv("OKIENKO_SEED", c.seed)
		var got []uint64
		test := &trial{TB: t}
		suite.EachSeed(test, 3, func(seed uint64) {
			got = append(got, seed)
			test.failed = seed == c.faulty
		})
		if !slices.Equal(got, c.want) {
			t.Fatalf("from seed %q, with a fault at %d, it ran %v, want %v", c.seed, c.faulty, got, c.want)
		}
	}
}
