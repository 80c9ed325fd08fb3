//go:build js

package testing

// hostTestFailed tells the host that the message printed last is that of a failure. The output does not show it.
//
//go:wasmimport process testFailed
func hostTestFailed()

// hostTestBegins tells the host that the function of a test or subtest is called next.
//
//go:wasmimport process testBegins
func hostTestBegins()
