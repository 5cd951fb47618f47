package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"time"

	"okienko/internal/machine/config"
	"okienko/internal/sys/durable"
	"okienko/internal/sys/logfile"
	"okienko/internal/sys/version"
)

// writeSupportFile writes this machine's logs into a file for support. It needs no running member.
func writeSupportFile(flags *flag.FlagSet) func(context.Context, string) error {
	to := flags.String("to", ".", "write the ZIP file to this `folder`")
	return func(_ context.Context, file string) error {
		m, err := config.ReadMachine(file)
		if err != nil {
			return err
		}

		files := logfile.Tails(m.Data)
		now := time.Now()
		files["version.txt"] = version.Text() + "\n"
		path := filepath.Join(*to, logfile.SupportName(now))
		if err := durable.Write(path, 0o644, func(w io.Writer) error { return logfile.WriteZip(w, files, now) }); err != nil {
			return fmt.Errorf("write the support file: %w. Choose another folder with -to", err)
		}
		fmt.Println(path)
		return nil
	}
}
