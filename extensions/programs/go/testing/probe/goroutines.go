package main

import (
	"log"
	"net"
	"os"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

// interleave reports whether another goroutine has run between two operations of one kind, neither of which blocks.
func interleave() {
	var count atomic.Int32
	var lock sync.Mutex
	var pointer atomic.Pointer[int]
	buffered, never := make(chan int, 100), make(chan int)
	operation := map[string]func(){
		"atomic":  func() { count.Add(1) },
		"pointer": func() { pointer.Store(nil) },
		"lock":    func() { lock.Lock(); lock.Unlock() },
		"channel": func() { buffered <- 1 },
		"go":      func() { go func() {}() },
		"select": func() {
			select {
			case <-never:
			case buffered <- 1:
			}
		},
	}[os.Args[2]]
	var group sync.WaitGroup
	last, isInterleaved := 0, false
	for id := range 3 {
		group.Go(func() {
			last = id
			for range 10 {
				operation()
			}
			isInterleaved = isInterleaved || last != id
		})
	}
	group.Wait()
	report("isInterleaved", isInterleaved)
}

// spin waits in loops for a timer and for the network.
func spin() {
	var isDone atomic.Bool
	start := time.Now()
	time.AfterFunc(100*time.Millisecond, func() { isDone.Store(true) })
	for !isDone.Load() {
	}
	report("waited", time.Since(start).Truncate(50*time.Millisecond).String())

	listener := must(net.Listen("tcp", "localhost:80"))
	go net.Dial("tcp", "localhost:80")
	go func() { must(listener.Accept()); isDone.Store(false) }()
	for isDone.Load() {
		runtime.Gosched()
	}
	report("hasAccepted", true)
}

// contend lets many goroutines work under a spin lock, whose holder therefore pauses at times.
func contend() {
	var isLocked atomic.Bool
	var count atomic.Int32
	var group sync.WaitGroup
	for range 3000 {
		group.Go(func() {
			for range 20 {
				for !isLocked.CompareAndSwap(false, true) {
					runtime.Gosched()
				}
				count.Add(1)
				isLocked.Store(false)
				time.Sleep(time.Millisecond)
			}
		})
	}
	group.Wait()
	report("count", count.Load())
}

// readTwice takes a read lock again, behind a writer that waits for the first one.
func readTwice() {
	var lock sync.RWMutex
	lock.RLock()
	go writeLocked(&lock)
	time.Sleep(time.Second)
	lock.RLock()
}

func writeLocked(lock *sync.RWMutex) {
	lock.Lock()
}

// giveUp logs the reason, and then panics through its logger.
func giveUp() {
	time.Sleep(time.Second)
	checkSegment()
	time.Sleep(time.Second)
	log.Println("segment 42 has a wrong checksum")
	log.Panic("cannot open the log")
}

func checkSegment() { must(0, os.WriteFile("segment", []byte("42"), 0o600)) }

var reserved [][]byte

// highMemory uses a path that lies above 2 GiB.
func highMemory() {
	must(0, os.WriteFile("ledger", nil, 0o600))
	for range 17 {
		reserved = append(reserved, make([]byte, 128<<20))
	}
	report("isFound", existsByNameIn(reserved[16][100<<20:], "ledger"))
}

func loop() {
	if len(os.Args) > 2 {
		time.Sleep(time.Second)
	}
	for remaining := 7; remaining != 0; {
		remaining = (remaining + 2) % 1000
	}
}
