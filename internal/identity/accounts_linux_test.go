package identity

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/config"
)

// stepVariable makes the test's program do one step under an account, instead of running tests.
const stepVariable = "OKIENKO_TEST_ACCOUNT_STEP"

func TestMain(m *testing.M) {
	step := strings.Fields(os.Getenv(stepVariable))
	if len(step) == 0 {
		os.Exit(m.Run())
	}
	if err := accountStep(step); err != nil {
		fmt.Print(err)
	}
}

// accountStep does what a desk's program would, and prints what it then is.
func accountStep(step []string) error {
	data := filepath.Join(os.Getenv("HOME"), "data")
	m, shared := config.Machine{Joins: true, Data: data, Identity: string(joining.FolderIn(data))}, Accounts("accounts")
	var err error
	switch folder := joining.Folder(m.Identity); step[0] {
	case "joins":
		err = join(folder, step[1], step[2] == "member")
	case "removed":
		err = folder.SaveRemoval(joining.ReasonRemoved)
	case "aside":
		_, err = joining.SetAside(data, time.Now())
	case "reads":
		if _, err = os.ReadFile(step[1]); errors.Is(err, fs.ErrPermission) {
			return errors.New("denied")
		}
	}
	if err = errors.Join(err, shared.Share(m)); err != nil {
		return err
	}
	if !Belongs(m) {
		return fmt.Errorf("no office, kept by another: %t", shared.Keeper() != "")
	}
	id, _, err := cluster.LoadJoined(joining.Folder(m.Identity))
	if err != nil {
		return err
	}
	defer TakeSeat(id, data, "desk").Close()
	fmt.Print(id.Machine, " at ", id.Process.Place)
	return nil
}

// join gives a folder the credentials of a desk. Those of m-2 are an hour newer than those of m-1.
func join(folder joining.Folder, machine string, keeps bool) error {
	hours, _ := strconv.Atoi(strings.TrimPrefix(machine, "m-"))
	now := time.Now().Add(time.Duration(hours) * time.Hour)
	keys, keysErr := folder.Keys()
	office, err := joining.NewAuthority(strings.Repeat("0", 32), now)
	if err = errors.Join(err, keysErr); err != nil {
		return err
	}
	cert, err := office.Issue(&keys.Machine.PublicKey, joining.Subject{Office: office.Office(), Machine: machine, Role: "desk"}, now)
	if err != nil {
		return err
	}
	return folder.Keep(joining.Papers{Machine: machine, Role: "desk", Keeps: keeps, Certificate: cert.Raw, Authorities: [][]byte{office.Certificate.Raw}})
}

// computer has the desk's package and the homes of some accounts.
type computer struct {
	*testing.T
	dir string
}

// The accounts, and what is added to their ids outside their namespace.
const (
	anna, jan, ewa = 1001, 1002, 1003
	outside        = 200000
)

func newComputer(t *testing.T) computer {
	if os.Getuid() != 0 {
		t.Skip("only root can make accounts")
	}
	c := computer{t, t.TempDir()}
	self, err := os.Executable()
	c.must(err)
	program, err := os.ReadFile(self)
	c.must(err)
	c.must(os.Chmod(filepath.Dir(c.dir), 0o755))
	c.must(os.WriteFile(filepath.Join(c.dir, "program"), program, 0o755))
	c.must(os.Mkdir(filepath.Join(c.dir, "accounts"), 0o700))
	c.must(os.Chmod(filepath.Join(c.dir, "accounts"), 0o777|fs.ModeSticky))
	for _, id := range []int{anna, jan, ewa} {
		c.must(os.Mkdir(c.home(id), 0o755)) // as on Debian 11: the program must not rely on a private home
		c.must(os.Chown(c.home(id), outside+id, outside+id))
	}
	return c
}

func (c computer) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c computer) home(account int) string { return filepath.Join(c.dir, strconv.Itoa(account)) }

// as does a step under an account, and checks what comes of it.
func (c computer) as(account int, step, want string) {
	c.Helper()
	ids := []syscall.SysProcIDMap{{ContainerID: account, HostID: outside + account, Size: 1}}
	run := exec.CommandContext(c.Context(), filepath.Join(c.dir, "program"))
	run.Dir, run.Env = c.dir, []string{"HOME=" + c.home(account), stepVariable + "=" + step}
	run.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWUSER, UidMappings: ids, GidMappings: ids, GidMappingsEnableSetgroups: true,
		Credential: &syscall.Credential{Uid: uint32(account), Gid: uint32(account)},
	}
	got, err := run.Output()
	if errors.Is(err, syscall.EPERM) || errors.Is(err, syscall.ENOSPC) {
		c.Skipf("this system allows no user namespace: %v", err)
	}
	if err != nil || string(got) != want {
		c.Fatalf("%d %s: %q, %v; want %q", account, step, got, err, want)
	}
}

const newcomer = "no office, kept by another: false"

func TestADeskBelongsToTheOfficeUnderEveryAccount(t *testing.T) {
	c := newComputer(t)
	c.must(os.WriteFile(filepath.Join(c.dir, "accounts", "notes"), []byte("no offer"), 0o644))
	c.as(jan, "starts", newcomer)
	c.as(anna, "joins m-1 desk", "m-1 at desk-1")
	c.as(jan, "starts", "m-1 at desk-1002-1")

	c.as(anna, "removed", newcomer)
	c.as(ewa, "starts", newcomer)
	c.as(anna, "aside", newcomer)
	c.as(anna, "joins m-2 desk", "m-2 at desk-1")
	c.as(jan, "starts", "m-1 at desk-1002-1") // until the office tells it
	c.as(jan, "removed", "m-2 at desk-1002-1")
	c.as(ewa, "starts", "m-2 at desk-1003-1")
	c.as(ewa, "aside", newcomer) // to join another office
}

func TestOtherAccountsGetNothingOfAMember(t *testing.T) {
	c := newComputer(t)
	c.as(anna, "joins m-2 member", "m-2 at desk-1")
	c.as(jan, "starts", "no office, kept by another: true")
	for _, name := range []string{"machine.key", "sealing.key", "papers.json"} {
		c.as(jan, "reads "+filepath.Join(c.home(anna), "data", "identity", name), "denied")
	}
	if o := readOffer(filepath.Join(c.dir, "accounts", "1001.json")); o.Keeper == "" || o.Keys != nil {
		t.Errorf("the member offers %+v", o)
	}
	c.as(jan, "joins m-1 desk", "m-1 at desk-1")
	c.as(ewa, "starts", "m-1 at desk-1003-1")
	c.as(anna, "starts", "m-2 at desk-1")
}
