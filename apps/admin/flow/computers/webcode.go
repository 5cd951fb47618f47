package computers

import (
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// The web program has no window in which a code could be typed. So when a web computer is added,
// the page of the code shows a command to run there instead.

// webCode shows the command by which the web program joins, in place of the usual code.
func (pb *pageBuilder) webCode() {
	command := pb.invite.webCommand()
	pb.Heading(phrase.T("admin.web_code_lead"))
	pb.Body(phrase.T("admin.web_code_how"))
	pb.Add(page.Block{Kind: page.Lead, ID: "command", Text: phrase.Literal(command)})
	pb.Actions("", pb.copyButton("copy_command", "admin.do_copy_command", command, "admin.line_command_copied"))
	pb.SmallPrint(pb.invite.timeLeft(pb.now))
	pb.Body(phrase.T("admin.web_code_user"))
	pb.Body(phrase.T("admin.web_code_then"))
	if pb.invite.replaces == "" { // a file would add a second computer
		pb.buttons(pb.Bind(page.Button("web_file", phrase.T("computers.do_web_file"), "save"), func() {
			pb.leave()
			pb.request(section.Open{NavItem: section.Online, Item: "computer"})
		}))
	}
}

// webCommand returns the command line with which the web program joins.
func (i invite) webCommand() string {
	code := i.code
	command := "okienko-web -join " + strings.ReplaceAll(code.Code, " ", "-")
	if code.Address != "" {
		command += " -at " + code.Address
	}
	return command
}
