//go:build js

package runtime

import "unsafe"

// hostReserve makes the memory usable up to an address. It returns 0 if the memory cannot grow that far.
//
//go:wasmimport memory reserve
func hostReserve(end uint32) int32

// sbrk extends the heap. The host reuses a memory for later processes, so it must know how much of it to clear.
func sbrk(n uintptr) unsafe.Pointer {
	start, end := bloc, bloc+memRound(n)
	if end >= 1<<32 || hostReserve(uint32(end)) == 0 {
		return nil
	}
	resetMemoryDataView()
	bloc = end
	return unsafe.Pointer(start)
}
