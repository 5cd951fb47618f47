package machinefile

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
)

// SystemFolder returns the installed folder of the running program: the shared one, unless the
// program is a member that was installed apart.
func SystemFolder() string {
	self, _ := os.Executable() // without it there is no mark
	return systemFolderOf(self)
}

func systemFolderOf(program string) string {
	if mark := apartMark(program); strings.EqualFold(filepath.Dir(mark), filepath.Dir(program)) && exists(mark) {
		return ApartFolder()
	}
	return SharedFolder()
}

// SharedFolder returns the folder that the installer shares between the services and all users.
func SharedFolder() string {
	return filepath.Join(cmp.Or(os.Getenv("ProgramData"), `C:\ProgramData`), "Okienko")
}

// ApartFolder returns the folder of a member that is another machine of the office than the
// computer's windows.
func ApartFolder() string { return SharedFolder() + "-member" }

// ApartMark returns the file that exists if the member is installed apart. It lies among the programs,
// because any user could make the folder.
func ApartMark() string {
	self, _ := os.Executable() // without it there is no mark
	return apartMark(self)
}

func apartMark(program string) string {
	return filepath.Join(filepath.Dir(filepath.Dir(program)), "member", "apart")
}

// accountsFolder is not needed: all accounts use the shared folder.
const accountsFolder = ""

// folders returns the folder for a new machine file, and those that may have one already. Without
// an installation it is the user's local folder: Windows copies the roaming one to other computers,
// and two machines with one key are both refused. Only the first release used the roaming folder.
func folders() (forNew string, earlier []string, err error) {
	local, err := os.UserCacheDir() // %LocalAppData%
	if err != nil {
		return "", nil, err
	}
	forNew = filepath.Join(local, "okienko")
	earlier = []string{forNew}
	if roaming, err := os.UserConfigDir(); err == nil {
		earlier = append(earlier, filepath.Join(roaming, "okienko"))
	}
	if exists(SystemFolder()) {
		forNew = SystemFolder()
	}
	return forNew, earlier, nil
}
