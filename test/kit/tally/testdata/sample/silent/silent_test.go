package silent

import "testing"

func TestSkips(t *testing.T) { t.SkipNow() }
