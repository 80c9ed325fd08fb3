//go:build js

// golang.org/x/sys/unix is empty for js/wasm. This file adds what bbolt calls.

package unix

import "syscall"

func Mmap(fd int, offset int64, length, prot, flags int) ([]byte, error) {
	return syscall.Mmap(fd, offset, length, prot, flags)
}

func Munmap(data []byte) error  { return syscall.Munmap(data) }
func Madvise([]byte, int) error { return nil }
func Mlock([]byte) error        { return nil }
func Munlock([]byte) error      { return nil }
