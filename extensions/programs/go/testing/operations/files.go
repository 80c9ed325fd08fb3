package main

import (
	"fmt"
	"io"
	"os"
	"slices"
	"syscall"
	"time"
	"unsafe"
)

const (
	openFileTest = 36
	openFileLock = 37
	mappedBytes  = 8192
	mayMove      = 1
)

func addressOf(mapping []byte) uintptr { return uintptr(unsafe.Pointer(unsafe.SliceData(mapping))) }

// unmap also takes a mapping that has moved, which syscall.Munmap refuses.
func unmap(mapping []byte) syscall.Errno {
	if mapping == nil {
		return 0
	}
	_, _, errno := syscall.Syscall(syscall.SYS_MUNMAP, addressOf(mapping), uintptr(len(mapping)), 0)
	return errno
}

func somePath() string {
	return pick("a", "a", "a", "b", "b", "d", "d", "d/a", "d/e", "d/e/a", "a/", "d/", "d/../b")
}

// describe leaves out what depends on the type of file system, such as the size of a folder.
func describe(info os.FileInfo, err error) string {
	if err != nil {
		return err.Error()
	}
	if info.IsDir() {
		return info.Mode().String()
	}
	return fmt.Sprint(info.Mode(), " ", info.Size(), " bytes ", info.Sys().(*syscall.Stat_t).Nlink, " links")
}

func fileOperations() ([]operation, func()) {
	check(os.WriteFile("a", someBytes(), 0o644))
	check(os.Mkdir("d", 0o755))
	var open []*os.File
	mappings := map[*os.File][]byte{}

	withPath := func(name string, do func(path string) any) operation {
		return func() []any {
			path := somePath()
			return []any{name, path, "→", do(path)}
		}
	}
	withPaths := func(name string, do func(from, to string) error) operation {
		return func() []any {
			from, to := somePath(), somePath()
			return []any{name, from, to, "→", do(from, to)}
		}
	}
	withFile := func(name string, do func(file *os.File) []any) operation {
		return func() []any {
			if len(open) == 0 {
				return nil
			}
			at := random.IntN(len(open))
			if result := do(open[at]); result != nil {
				return append([]any{name, fmt.Sprint("#", at)}, result...)
			}
			return nil
		}
	}
	isRegular := func(file *os.File) bool {
		info, err := file.Stat()
		return err == nil && !info.IsDir()
	}
	// mapped returns the part of a file's mapping that may be used: Linux forbids an access beyond the file's end.
	mapped := func(file *os.File) []byte {
		info, err := file.Stat()
		if err != nil || mappings[file] == nil {
			return nil
		}
		return mappings[file][:min(int(info.Size()), len(mappings[file]))]
	}
	openFile := withPath("open", func(path string) any {
		flags := pick(os.O_RDONLY, os.O_WRONLY, os.O_RDWR, os.O_RDWR) | pick(0, 0, os.O_CREATE, os.O_CREATE|os.O_EXCL) |
			pick(0, 0, 0, os.O_APPEND, os.O_SYNC, os.O_TRUNC)
		file, err := os.OpenFile(path, flags, pick[os.FileMode](0o600, 0o777))
		if err == nil {
			open = append(open, file)
		}
		return fmt.Sprintf("%#o %v", flags, err)
	})

	operations := []operation{
		openFile, openFile, openFile, openFile, openFile,
		withPath("stat", func(path string) any { return describe(os.Stat(path)) }),
		withPath("lstat", func(path string) any { return describe(os.Lstat(path)) }),
		withPath("mkdir", func(path string) any { return os.Mkdir(path, 0o777) }),
		withPath("mkdirall", func(path string) any { return os.MkdirAll(path, 0o750) }),
		withPath("remove", func(path string) any { return os.Remove(path) }),
		withPath("removeall", func(path string) any { return os.RemoveAll(path) }),
		withPath("truncate", func(path string) any { return os.Truncate(path, pick[int64](-1, 0, 7, 9000)) }),
		withPath("chmod", func(path string) any { return os.Chmod(path, 0o741) }),
		withPath("readlink", func(path string) any { return fmt.Sprintln(os.Readlink(path)) }),
		withPath("readdir", func(path string) any { return fmt.Sprintln(os.ReadDir(path)) }),
		withPath("readfile", func(path string) any {
			data, err := os.ReadFile(path)
			return fmt.Sprint(summary(data), " ", err)
		}),
		withPath("chtimes", func(path string) any {
			if err := os.Chtimes(path, time.Time{}, time.UnixMilli(1_000_000_123)); err != nil {
				return err
			}
			info, _ := os.Stat(path)
			return info.ModTime().UnixNano()
		}),
		withPaths("rename", os.Rename),
		withPaths("rawrename", syscall.Rename),
		withPaths("link", os.Link),
		withPaths("symlink", os.Symlink),

		withFile("close", func(file *os.File) []any { return []any{file.Close()} }),
		withFile("sync", func(file *os.File) []any { return []any{file.Sync()} }),
		withFile("fstat", func(file *os.File) []any { return []any{describe(file.Stat())} }),
		withFile("ftruncate", func(file *os.File) []any {
			size := pick[int64](-1, 0, 2, 6000, 1<<21)
			return []any{size, file.Truncate(size)}
		}),
		withFile("write", func(file *os.File) []any {
			data := someBytes()
			n, err := file.Write(data)
			return []any{summary(data), n, err}
		}),
		withFile("writeat", func(file *os.File) []any {
			data, at := someBytes(), pick[int64](0, 2, 4090, 20_000)
			n, err := file.WriteAt(data, at)
			return []any{summary(data), at, n, err}
		}),
		withFile("read", func(file *os.File) []any {
			data := make([]byte, pick(1, 8, 6000))
			n, err := file.Read(data)
			return []any{summary(data[:n]), err}
		}),
		withFile("readat", func(file *os.File) []any {
			data, at := make([]byte, pick(1, 8, 6000)), pick[int64](0, 5, 4096)
			n, err := file.ReadAt(data, at)
			return []any{at, summary(data[:n]), err}
		}),
		withFile("seek", func(file *os.File) []any {
			if !isRegular(file) {
				return nil
			}
			offset, whence := pick[int64](-3, 0, 4), pick(io.SeekStart, io.SeekCurrent, io.SeekEnd)
			position, err := file.Seek(offset, whence)
			return []any{offset, whence, position, err}
		}),
		withFile("names", func(file *os.File) []any {
			names, err := file.Readdirnames(-1)
			slices.Sort(names)
			// The position in a folder depends on the type of file system.
			if !isRegular(file) {
				file.Seek(0, io.SeekStart)
			}
			return []any{names, err}
		}),
		withFile("fallocate", func(file *os.File) []any {
			mode, size := pick[uint32](0, 1), pick[int64](0, 5, 7000)
			return []any{mode, size, syscall.Fallocate(int(file.Fd()), mode, 0, size)}
		}),
		withFile("flock", func(file *os.File) []any {
			how := pick(syscall.LOCK_SH, syscall.LOCK_EX, syscall.LOCK_UN)
			return []any{how, syscall.Flock(int(file.Fd()), how|syscall.LOCK_NB)}
		}),
		withFile("fcntl", func(file *os.File) []any {
			command := pick(syscall.F_SETLK, openFileLock, openFileLock, openFileTest)
			lock := syscall.Flock_t{Type: pick[int16](syscall.F_RDLCK, syscall.F_WRLCK), Start: pick[int64](0, 10), Len: pick[int64](0, 5, 12)}
			if command != openFileTest && random.IntN(4) == 0 {
				lock.Type = syscall.F_UNLCK
			}
			asked := fmt.Sprint(command, lock)
			err := syscall.FcntlFlock(file.Fd(), command, &lock)
			return []any{asked, lock.Type == syscall.F_UNLCK, err}
		}),
		withFile("mmap", func(file *os.File) []any {
			if mappings[file] != nil {
				err := unmap(mappings[file])
				delete(mappings, file)
				return []any{"unmap", err}
			}
			var err error
			mappings[file], err = syscall.Mmap(int(file.Fd()), 0, mappedBytes, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
			return []any{err}
		}),
		withFile("mremap", func(file *os.File) []any {
			old := mappings[file]
			if old == nil {
				return nil
			}
			size := pick(100, mappedBytes, 3*mappedBytes)
			address, _, errno := syscall.Syscall6(syscall.SYS_MREMAP, addressOf(old), uintptr(len(old)), uintptr(size), mayMove, 0, 0)
			mappings[file] = unsafe.Slice((*byte)(unsafe.Pointer(address)), size)
			return []any{size, errno}
		}),
		withFile("load", func(file *os.File) []any {
			if data := mapped(file); len(data) > 0 {
				return []any{summary(data)}
			}
			return nil
		}),
		withFile("store", func(file *os.File) []any {
			data := mapped(file)
			if len(data) == 0 {
				return nil
			}
			at := random.IntN(len(data))
			data[at] = '!'
			// Other mappings see the change only after the next call that uses the file.
			file.ReadAt(make([]byte, 1), 0)
			return []any{at}
		}),
	}
	return operations, func() {
		for _, file := range open {
			file.Close()
			unmap(mappings[file])
		}
	}
}
