// Command porcupine checks a history of compare-and-set registers with Porcupine. It reads the JSON Lines of
// check-history, and has the same exit codes.
package main

import (
	"encoding/json"
	"io"
	"log"
	"maps"
	"math"
	"os"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

const limit = 20 * time.Second

type event struct {
	Process any
	Type    string
	F       string
	Key     int
	Value   any
	Result  bool
}

// step applies an operation to a register. An operation whose outcome is unknown has no output.
func step(state, input, output any) (bool, any) {
	call := input.(*event)
	answer, isKnown := output.(*event)
	switch call.F {
	case "read":
		return answer.Value == state, state
	case "write":
		return true, call.Value
	}
	pair := call.Value.([]any)
	if pair[0] == state {
		return !isKnown || answer.Result, pair[1]
	}
	return !isKnown || !answer.Result, state
}

func byKey(history []porcupine.Operation) [][]porcupine.Operation {
	keys := map[int][]porcupine.Operation{}
	for _, operation := range history {
		key := operation.Input.(*event).Key
		keys[key] = append(keys[key], operation)
	}
	return slices.Collect(maps.Values(keys))
}

func read(file io.Reader) []porcupine.Operation {
	var history []porcupine.Operation
	pending := map[any]int{}
	for decoder, now := json.NewDecoder(file), int64(0); decoder.More(); now++ {
		line := new(event)
		if err := decoder.Decode(line); err != nil {
			log.Panic(err)
		}
		switch line.Type {
		case "invoke":
			pending[line.Process] = len(history)
			history = append(history, porcupine.Operation{Input: line, Call: now, Return: math.MaxInt64})
		case "ok":
			operation := &history[pending[line.Process]]
			operation.Output, operation.Return = line, now
		}
	}
	// A read without a result constrains nothing.
	return slices.DeleteFunc(history, func(operation porcupine.Operation) bool {
		return operation.Output == nil && operation.Input.(*event).F == "read"
	})
}

func main() {
	file, err := os.Open(os.Args[1])
	if err != nil {
		log.Panic(err)
	}
	model := porcupine.Model{Partition: byKey, Init: func() any { return nil }, Step: step}
	codes := map[porcupine.CheckResult]int{porcupine.Ok: 0, porcupine.Illegal: 1, porcupine.Unknown: 4}
	os.Exit(codes[porcupine.CheckOperationsTimeout(model, read(file), limit)])
}
