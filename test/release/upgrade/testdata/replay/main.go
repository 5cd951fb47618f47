// Command replay applies a log with the rules of the release in whose source it is built. It first
// prints that release's feature level. Then it answers each line of input, an envelope in base64,
// with the encoded state in base64. An empty line begins a new office.
package main

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"fmt"
	"log"
	"os"

	"okienko/office"
	"okienko/office/wire"
)

func main() {
	fmt.Println(office.Level)
	state := office.New()
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 2*wire.MaxPlanEnvelope)
	for lines.Scan() {
		if lines.Text() == "" {
			state = office.New()
			continue
		}
		b, err := base64.StdEncoding.DecodeString(lines.Text())
		check(err)
		e, err := wire.DecodeEnvelope(b)
		check(err)
		state.Apply(e)
		var encoded bytes.Buffer
		check(wire.WriteState(&encoded, state))
		fmt.Println(base64.StdEncoding.EncodeToString(encoded.Bytes()))
	}
	check(lines.Err())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
