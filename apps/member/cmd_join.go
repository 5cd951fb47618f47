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
)

// join joins the office that has invited this machine.
func join(flags *flag.FlagSet) func(context.Context, string) error {
	text := flags.String("invitation", "", "the text that the inviting machine shows; - reads it from the input")
	code := flags.String("code", "", "the nine symbols that the inviting machine shows")
	at := flags.String("at", "", "where it shows them, host:port; several with commas. Without it, whoever is heard on the network is asked")
	answers := flags.String("answers", "", "a file with these answers")
	aside := flags.Bool("set-aside", false, "set data of another office on this machine aside; it is kept")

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

		if err := joinWith(ctx, file, answerFile); err != nil {
			return err
		}
		fmt.Println("Start it with \"okienko-member run\", or start its window.")
		return nil
	}
}

// joinWith joins the office that the answer file names, and stores the new credentials. The system
// service uses it too.
func joinWith(ctx context.Context, file string, a config.AnswerFile) error {
	request, err := enrol.NewRequest(a)
	if err != nil {
		return err
	}
	m, err := readUnjoinedMachine(ctx, file, a.SetAside)
	if err != nil {
		return err
	}

	creds, err := request.Send(ctx, m)
	if err != nil {
		return err
	}
	if err := enrol.SaveCredentials(m, creds); err != nil {
		return err
	}
	fmt.Print(unappliedSettings(file, a.Settings))
	return nil
}

// unappliedSettings returns a notice that the answer file's settings were not applied, because
// joining does not rewrite the machine file. It returns "" if the machine file already contains
// those lines.
func unappliedSettings(file, settings string) string {
	if text, _ := os.ReadFile(file); strings.Contains(string(text), settings) { // it has just been read
		return ""
	}
	return fmt.Sprintf("These settings of the answer file were not applied, because joining does not change %s. Add those that it lacks:\n%s", file, settings)
}
