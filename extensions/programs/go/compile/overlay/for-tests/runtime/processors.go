//go:build js

// This file shows a test the processors that its seed has chosen. The runtime itself keeps one.

package runtime

//go:wasmimport tests processors
func hostProcessors() int32

// customProcessors is the last value given to GOMAXPROCS, or 0.
var customProcessors int

func NumCPU() int { return int(hostProcessors()) }

func GOMAXPROCS(n int) int {
	previous := customProcessors
	if previous == 0 {
		previous = NumCPU()
	}
	if n > 0 {
		customProcessors = n
	}
	return previous
}

func SetDefaultGOMAXPROCS() { customProcessors = 0 }
