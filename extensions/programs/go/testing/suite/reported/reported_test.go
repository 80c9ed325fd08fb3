package reported

import (
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestTwoReasons(t *testing.T) {
	ready := make(chan struct{})
	close(ready)
	select {
	case <-ready:
		t.Fatal("late at", time.Now())
	case <-ready:
		t.Fatal("wrong")
	}
}

var sink []byte

func TestAllocationsBesideAnotherGoroutine(t *testing.T) {
	var count atomic.Int32
	for range 10 {
		go func() { sink = make([]byte, 100) }()
		if n := testing.AllocsPerRun(1, func() { count.Add(1) }); n != 0 {
			t.Errorf("%v allocations", n)
		}
	}
	if n := testing.AllocsPerRun(1, func() { sink = make([]byte, 100) }); n != 1 {
		t.Errorf("%v allocations instead of 1", n)
	}
}

func TestAllocationsOfStalls(t *testing.T) {
	var count atomic.Int32
	var before, after runtime.MemStats
	time.Sleep(time.Second)
	runtime.ReadMemStats(&before)
	for range 10000 {
		count.Add(1)
	}
	runtime.ReadMemStats(&after)
	if n := after.Mallocs - before.Mallocs; n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestStalledWorker(t *testing.T) {
	var count atomic.Int32
	go func() {
		for range 100 {
			count.Add(1)
		}
	}()
	time.Sleep(time.Millisecond)
	if count.Load() != 100 {
		t.Error("the worker is not done")
	}
}

func TestLostSignal(t *testing.T) {
	go func() {
		for range time.Tick(time.Second) {
		}
	}()
	cond := sync.NewCond(&sync.Mutex{})
	go signal(cond)
	time.Sleep(100 * time.Millisecond)
	cond.L.Lock()
	cond.Wait()
}

func signal(cond *sync.Cond) {
	time.Sleep(time.Millisecond)
	cond.Signal()
}
