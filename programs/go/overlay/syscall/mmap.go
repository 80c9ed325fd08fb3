//go:build js

package syscall

const (
	PROT_READ    = 0x1
	PROT_WRITE   = 0x2
	MAP_SHARED   = 0x1
	MAP_POPULATE = 0x8000
	MADV_RANDOM  = 0x1
	SYS_MADVISE  = 28
	LOCK_SH      = 0x1
	LOCK_EX      = 0x2
	LOCK_NB      = 0x4
	LOCK_UN      = 0x8
)

// A mapping is a copy of a part of a file, which Pwrite keeps up to date.
type mapping struct {
	path   string
	offset int64
	data   []byte
}

var mappings []mapping

// Mmap maps a file for reading. WebAssembly cannot notice a write to memory, so it refuses PROT_WRITE.
func Mmap(fd int, offset int64, length, prot, flags int) ([]byte, error) {
	if prot&PROT_WRITE != 0 {
		return nil, ENOTSUP
	}
	if length <= 0 {
		return nil, EINVAL
	}
	file, err := fdToFile(fd)
	if err != nil {
		return nil, err
	}
	data := make([]byte, length)
	if _, err := Pread(fd, data, offset); err != nil {
		return nil, err
	}
	mappings = append(mappings, mapping{file.path, offset, data})
	return data, nil
}

func Munmap(data []byte) error {
	for i, m := range mappings {
		if len(data) > 0 && &m.data[0] == &data[0] {
			mappings = append(mappings[:i:i], mappings[i+1:]...)
			return nil
		}
	}
	return EINVAL
}

func Pwrite(fd int, b []byte, offset int64) (int, error) {
	file, err := fdToFile(fd)
	if err != nil {
		return 0, err
	}
	n, err := pwriteFile(fd, b, offset)
	for _, m := range mappings {
		start, end := max(offset, m.offset), min(offset+int64(n), m.offset+int64(len(m.data)))
		if m.path == file.path && start < end {
			copy(m.data[start-m.offset:], b[start-offset:end-offset])
		}
	}
	return n, err
}

// Flock always succeeds: a Go program is the only process on its machine.
func Flock(fd, how int) error { return nil }

// Syscall accepts madvise, which is only a hint, and nothing else.
func Syscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {
	if trap == SYS_MADVISE {
		return 0, 0, 0
	}
	return 0, 0, ENOSYS
}
