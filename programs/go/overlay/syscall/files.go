//go:build js

// A database spends most of its file calls on pwrite and fsync, so these two reach the host without JavaScript
// values. The other half of this file is files.ts.

package syscall

import (
	"syscall/js"
	"unsafe"
)

// These two start a call, and return its handle. The host resumes the program with that handle when it has ended.

//go:wasmimport files write
func hostWriteAt(fd int32, buffer unsafe.Pointer, size int32, offset float64) int32

//go:wasmimport files sync
func hostSync(fd int32) int32

// hostResult returns the result of the call that has just ended: a count, or the negated length of an error code
// such as ENOSPC, which it writes into the buffer.
//
//go:wasmimport files result
func hostResult(buffer unsafe.Pointer, size int32) int32

type callResult struct {
	count int
	err   error
}

// calls needs no lock, because goroutines are never preempted.
var calls = map[int32]chan callResult{}

func init() {
	js.FinishFileCall = func(handle int32) {
		var code [32]byte
		var result callResult
		if count := hostResult(unsafe.Pointer(&code), int32(len(code))); count >= 0 {
			result.count = int(count)
		} else if errno, known := errnoByCode[string(code[:-count])]; known {
			result.err = errno
		} else {
			result.err = EIO
		}
		calls[handle] <- result
		delete(calls, handle)
	}
}

func await(handle int32) (int, error) {
	done := make(chan callResult, 1)
	calls[handle] = done
	result := <-done
	return result.count, result.err
}

func pwriteFile(fd int, b []byte, offset int64) (int, error) {
	return await(hostWriteAt(int32(fd), unsafe.Pointer(unsafe.SliceData(b)), int32(len(b)), float64(offset)))
}

func Fsync(fd int) error {
	_, err := await(hostSync(int32(fd)))
	return err
}
