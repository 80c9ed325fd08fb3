//go:build js

// Package linux has assembly for real processors. Package runtime provides its one function for WebAssembly.
package linux

import _ "unsafe"

//go:linkname Syscall6 runtime.systemCall
func Syscall6(number, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2, errno uintptr)
