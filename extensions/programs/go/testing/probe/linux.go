//go:build linux

package main

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"sync"
	"syscall"
	"time"
	"unsafe"
)

func linux() {
	report("system", runtime.GOOS)
	report("zone", time.Unix(0, 0).In(must(time.LoadLocation("Asia/Tokyo"))).Hour())
	report("hasDialer", http.DefaultTransport.(*http.Transport).DialContext != nil)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGHUP, syscall.SIGTERM)
	syscall.Kill(os.Getpid(), syscall.SIGHUP)
	for each := range signals {
		report(each.String(), true)
	}
}

func unsimulated() {
	_, err := syscall.InotifyInit()
	report("watch", errors.Is(err, syscall.ENOSYS))
	report("exec", errors.Is(exec.Command("/bin/true").Run(), syscall.ENOSYS))
}

func recurse(depth int) int {
	if depth == 0 {
		return 0
	}
	return recurse(depth-1) + 1
}

// deadlock reports that it is done after three minutes. With a second argument, it waits for a mutex instead.
func deadlock() {
	var mutex sync.Mutex
	if len(os.Args) > 2 {
		mutex.Lock()
	}
	time.Sleep(3 * time.Minute)
	mutex.Lock()
	report("isDone", true)
}

// echoLines prints its arguments.
func echoLines() {
	for _, line := range os.Args[2:] {
		fmt.Println(line)
	}
}

// existsByNameIn passes the name of a file to Linux at the address of a zeroed buffer.
func existsByNameIn(buffer []byte, name string) bool {
	copy(buffer, name)
	here := -100
	_, _, errno := syscall.Syscall(syscall.SYS_FACCESSAT, uintptr(here), uintptr(unsafe.Pointer(&buffer[0])), 0)
	return errno == 0
}
