package lab

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// Cost is a process's total CPU time and current memory use.
type Cost struct {
	CPU      time.Duration
	Children time.Duration // CPU time of those that have ended, such as voices
	Memory   int64         // resident, in bytes
}

// ticksPerSecond is the unit of /proc/PID/stat, the same on every Linux that we
// run on.
const ticksPerSecond = 100

// CostOf reads a process's resource usage from /proc.
func CostOf(pid int) (Cost, error) {
	dir := filepath.Join("/proc", strconv.Itoa(pid))
	stat, err := os.ReadFile(filepath.Join(dir, "stat"))
	if err != nil {
		return Cost{}, err
	}
	statm, err := os.ReadFile(filepath.Join(dir, "statm"))
	if err != nil {
		return Cost{}, err
	}
	// The name of the program comes second, in brackets, and may hold spaces.
	fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	if len(fields) < 15 {
		return Cost{}, fmt.Errorf("%s/stat is too short", dir)
	}
	user, err1 := strconv.ParseInt(fields[11], 10, 64)
	system, err2 := strconv.ParseInt(fields[12], 10, 64)
	childUser, err3 := strconv.ParseInt(fields[13], 10, 64)
	childSystem, err4 := strconv.ParseInt(fields[14], 10, 64)
	var size, resident int64
	_, err5 := fmt.Sscan(string(statm), &size, &resident)
	return Cost{
		CPU:      time.Duration(user+system) * time.Second / ticksPerSecond,
		Children: time.Duration(childUser+childSystem) * time.Second / ticksPerSecond,
		Memory:   resident * int64(os.Getpagesize()),
	}, errors.Join(err1, err2, err3, err4, err5)
}
