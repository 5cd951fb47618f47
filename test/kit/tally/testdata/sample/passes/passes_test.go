package passes

import "testing"

func TestPasses(t *testing.T) {
	t.Log("hidden")
	t.Run("part", func(t *testing.T) {})
}

func TestSkips(t *testing.T) { t.Log("hidden"); t.Skip("it needs a moon") }
