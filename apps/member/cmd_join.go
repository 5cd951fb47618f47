package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"strings"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/enrol"
	"okienko/internal/machine/rejoin"
)

// join joins the office that has invited this machine.
func join(flags *flag.FlagSet) func(context.Context, string) error {
	text := flags.String("invitation", "", "the invitation's `text`, or - to read it from standard input")
	code := flags.String("code", "", "the nine-character `code` that the inviting machine shows")
	at := flags.String("at", "", "comma-separated `addresses` (host:port) of the inviting machine; by default the local network is searched")
	answers := flags.String("answers", "", "read the invitation from this answer `file`")
	aside := flags.Bool("set-aside", false, "if this machine already belongs to an office, rename its data folder first")

	return func(ctx context.Context, file string) error {
		answerFile := config.AnswerFile{Invitation: *text, Code: *code, At: config.SplitAddresses(*at), SetAside: *aside}
		var err error
		switch {
		case *answers != "":
			answerFile, err = config.ReadAnswerFile(*answers)
		case *text == "-" || (*text == "" && *code == ""):
			answerFile.Invitation, err = promptText("Paste the text of the invitation: ", func(text string) bool {
				_, err := joining.ParseInvitation(text)
				return err == nil
			})
		}
		if err != nil {
			return err
		}

		creds, err := joinWith(ctx, file, answerFile)
		if err != nil {
			return err
		}
		if creds.Keeps {
			fmt.Println("Start it with \"okienko-member run\", or open its window.")
		} else {
			fmt.Println("Open its window. This machine does not store the office's data, so it runs no member.")
		}
		return nil
	}
}

// joinWith joins the office that the answer file names, and stores and returns the new credentials.
// The system service uses it too.
func joinWith(ctx context.Context, file string, a config.AnswerFile) (joining.Credentials, error) {
	request, err := enrol.NewRequest(a)
	if err != nil {
		return joining.Credentials{}, err
	}
	m, err := readUnjoinedMachine(ctx, file, a.SetAside)
	if err != nil {
		return joining.Credentials{}, err
	}

	creds, err := request.Send(ctx, m)
	if err != nil {
		return joining.Credentials{}, err
	}
	if err := enrol.SaveCredentials(m, creds); err != nil {
		return joining.Credentials{}, err
	}
	rejoin.CarryKeys(m)
	fmt.Print(unappliedSettings(file, a.Settings))
	return creds, nil
}

// unappliedSettings returns a notice that the answer file's settings were not applied, because
// joining does not rewrite the machine file. It returns "" if the machine file already contains
// those lines.
func unappliedSettings(file, settings string) string {
	if text, _ := os.ReadFile(file); strings.Contains(string(text), settings) { // it has just been read
		return ""
	}
	return fmt.Sprintf("These settings of the answer file were not applied, because joining does not change %s. Add the missing settings to that file:\n%s", file, settings)
}
