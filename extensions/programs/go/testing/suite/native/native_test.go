//go:build !(linux && arm64) && !wasm

// This package has no files for the simulated machine.
package native

import "testing"

func TestOnThisProcessor(t *testing.T) { t.Error("this fails natively") }
