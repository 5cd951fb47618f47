//go:build !windows

package printer

import "errors"

func newWinspool(string) (spooler, error) {
	return nil, errors.New("only Windows has this spooler; write cups:NAME")
}
