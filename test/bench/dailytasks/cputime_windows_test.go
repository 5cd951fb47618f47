package dailytasks

import (
	"time"

	"golang.org/x/sys/windows"
)

// processorTime returns the processor time that this process has used, plus a constant.
func processorTime() (time.Duration, error) {
	var created, exited, kernel, user windows.Filetime
	err := windows.GetProcessTimes(windows.CurrentProcess(), &created, &exited, &kernel, &user)
	return time.Duration(kernel.Nanoseconds() + user.Nanoseconds()), err
}
