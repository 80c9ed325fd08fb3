// Command operations runs generated sequences of file and socket operations, and prints each result. It prints the
// same on Linux and in the simulation. Its arguments are the first seed and the number of sequences.
package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"strconv"
	"strings"
	"syscall"
)

const steps = 30

// An operation returns what it has done and the values that it got. It returns nil if it does not apply yet.
type operation func() []any

var random *rand.Rand

// ports matches the ports that the system chooses.
var ports = regexp.MustCompile(`:\d{5}\b`)

func main() {
	first, _ := strconv.Atoi(os.Args[1])
	count, _ := strconv.Atoi(os.Args[2])
	syscall.Umask(0o022)
	for seed := first; seed < first+count; seed++ {
		random = rand.New(rand.NewPCG(uint64(seed), 0))
		folder := fmt.Sprint("sequence-", seed)
		check(os.Mkdir(folder, 0o700))
		check(os.Chdir(folder))
		operations, end := [...]func() ([]operation, func()){fileOperations, socketOperations}[seed%2]()
		var lines []string
		for len(lines) < steps {
			if result := pick(operations...)(); result != nil {
				lines = append(lines, strings.TrimSpace(fmt.Sprintln(result...)))
			}
		}
		end()
		check(os.Chdir(".."))
		check(os.RemoveAll(folder))
		fmt.Printf("%d: %q\n", seed, ports.ReplaceAllString(strings.Join(lines, "\n"), ":PORT"))
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func pick[T any](values ...T) T { return values[random.IntN(len(values))] }

// someBytes returns a short text, or at times one that spans pages.
func someBytes() []byte {
	return []byte(strings.Repeat(string(rune('a'+random.IntN(26))), pick(0, 1, 3, 10, 5000)))
}

// summary shortens data to its runs of equal bytes.
func summary(data []byte) string {
	var text strings.Builder
	for len(data) > 0 {
		length := 1
		for length < len(data) && data[length] == data[0] {
			length++
		}
		fmt.Fprintf(&text, "%d×%q", length, data[0])
		data = data[length:]
	}
	return "[" + text.String() + "]"
}
