package member

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path/filepath"

	"okienko/cluster"
	"okienko/internal/durable"
)

// refusedPlanFile holds the digest of an office file that was refused in a public place. A stranger may
// have left it, so it must not count when the computer is locked away later.
const refusedPlanFile = "refused-office-file"

func (m *Member) fileDigest() string {
	text, _ := json.Marshal(m.cfg.Plan) // plain fields: it cannot fail
	return fmt.Sprintf("%x\n", sha256.Sum256(text))
}

func (m *Member) fileWasRefused() bool {
	kept, err := durable.ReadFile(filepath.Join(m.cfg.Dir, refusedPlanFile))
	return err == nil && string(kept) == m.fileDigest()
}

func (m *Member) rememberRefusedFile() {
	if why := m.fileHeld(); m.duties.refused || why != cluster.FileInPublic && why != cluster.FileToReplace {
		return
	}
	m.duties.refused = true
	if err := durable.WriteFile(filepath.Join(m.cfg.Dir, refusedPlanFile), []byte(m.fileDigest()), 0o600); err != nil {
		m.cfg.Log.Error("the refusal of the office file cannot be noted; delete the file before this computer is locked away", "error", err)
	}
}
