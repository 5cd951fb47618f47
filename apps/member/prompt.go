package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"
)

// Subcommands read invitations, PINs and recovery keys from standard input, which may be a terminal
// or a pipe from a window. A key may be pasted together with the rest of its printed sheet.

// promptLine prompts and reads one line from standard input. It does not read ahead, so later prompts
// get the rest.
func promptLine(prompt string) (string, error) {
	fmt.Print(prompt)
	return readTrimmedLine(os.Stdin)
}

// promptYesNo prompts until the answer is yes or no, so that neither a slip nor a leftover line of a
// pasted key sheet counts as an answer.
func promptYesNo(prompt string) (isYes bool, err error) {
	for {
		answer, err := promptLine(prompt)
		switch {
		case err != nil:
			return false, err
		case strings.EqualFold(answer, "yes"):
			return true, nil
		case strings.EqualFold(answer, "no"):
			return false, nil
		}
	}
}

// promptSecret is like promptLine, without echo. It prompts on standard error, because standard output
// may be redirected to an answer file.
func promptSecret(prompt string) (string, error) {
	fmt.Fprint(os.Stderr, prompt)
	return readTrimmedLine(withoutEcho(os.Stdin))
}

func readTrimmedLine(in io.Reader) (string, error) {
	line, err := readLine(in)
	if err != nil && line == "" {
		return "", errors.New("nothing was typed")
	}
	return strings.TrimSpace(line), nil
}

// withoutEcho returns a reader that turns off echo if in is a terminal, and in itself otherwise.
func withoutEcho(in *os.File) io.Reader {
	if !term.IsTerminal(int(in.Fd())) {
		return in
	}
	return &noEchoReader{terminal: int(in.Fd())}
}

// noEchoReader reads a terminal line by line without echo.
type noEchoReader struct {
	terminal int
	rest     []byte // unread part of the last line
}

func (r *noEchoReader) Read(b []byte) (int, error) {
	if len(r.rest) == 0 {
		line, err := term.ReadPassword(r.terminal)
		fmt.Fprintln(os.Stderr) // the typed newline is not echoed either
		if err != nil {
			return 0, err
		}
		r.rest = append(line, '\n')
	}
	n := copy(b, r.rest)
	r.rest = r.rest[n:]
	return n, nil
}

// promptText prompts and reads lines until isComplete reports that the text is complete. It also stops
// at the end of the input or after two empty lines.
func promptText(prompt string, isComplete func(string) bool) (string, error) {
	fmt.Print(prompt)
	return readText(os.Stdin, isComplete)
}

// promptSecretText is like promptText, without echo.
func promptSecretText(prompt string, isComplete func(string) bool) (string, error) {
	fmt.Print(prompt)
	return readText(withoutEcho(os.Stdin), isComplete)
}

// readText is promptText without the prompt. isComplete gets only the last maxLines lines.
func readText(in io.Reader, isComplete func(string) bool) (string, error) {
	var lines []string
	size := 0
	emptyInARow := 0
	for emptyInARow < 2 && size < maxTyped {
		line, err := readLine(in)
		lines = append(lines, line)
		size += len(line)

		lastLines := lines[max(0, len(lines)-maxLines):]
		if err != nil || isComplete(strings.Join(lastLines, "\n")+"\n") {
			break
		}
		emptyInARow++
		if strings.TrimSpace(line) != "" {
			emptyInARow = 0
		}
	}

	text := strings.Join(lines, "\n") + "\n"
	if strings.TrimSpace(text) == "" {
		return "", errors.New("nothing was typed")
	}
	return text, nil
}

// maxLines limits the lines of a key or invitation, and maxTyped the bytes of a sheet that contains
// one. So other input, such as a wrong file, is read in linear time and not to its end.
const (
	maxLines = 64
	maxTyped = 1 << 20
)

// readLine reads one line of at most maxTyped bytes. At the end of the input it also returns an
// error.
func readLine(in io.Reader) (string, error) {
	var line []byte
	for b := make([]byte, 1); len(line) < maxTyped; {
		switch n, err := in.Read(b); {
		case n == 1 && b[0] == '\n':
			return string(line), nil
		case n == 1:
			line = append(line, b[0])
		case err != nil:
			return string(line), err
		}
	}
	return string(line), nil
}
