package suite

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestFlaky(t *testing.T) {
	var account Account
	var group sync.WaitGroup
	for range 2 {
		group.Go(func() { account.Deposit(1) })
	}
	group.Wait()
	if balance := account.Balance(); balance != 2 {
		t.Errorf("the balance is %d", balance)
	}
	t.Log("this line follows the failure")
}

func TestDeadlock(t *testing.T) { new(Account).Close() }

func TestTimeout(t *testing.T) {
	for {
		time.Sleep(time.Second)
	}
}

func TestPanic(t *testing.T) { (*Account)(nil).Deposit(1) }

func TestExit(t *testing.T) { os.Exit(0) }

var idle = make(chan int)

func init() { go func() { <-idle }() }

func TestLeak(t *testing.T) {
	go func() { make(chan int) <- 1 }()
}

func TestFiles(t *testing.T) {
	_, source, _, _ := runtime.Caller(0)
	for _, path := range []string{"go.mod", "testdata/order.txt", filepath.Join(filepath.Dir(source), "testdata/order.txt")} {
		file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
		if err != nil {
			t.Fatal(err)
		}
		if count, _ := file.Read(make([]byte, 4)); count != 4 {
			t.Errorf("%s is empty", path)
		}
	}
}

func TestCommand(t *testing.T) {
	if err := exec.Command("sh", "-c", "true").Run(); err != nil {
		t.Fatal(err)
	}
}

func TestLong(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes an hour")
	}
	time.Sleep(time.Hour)
}

func TestArchitecture(t *testing.T) {
	if runtime.GOARCH == "wasm" {
		t.Error("this is WebAssembly")
	}
}

func TestCases(t *testing.T) {
	t.Run("good", func(t *testing.T) {})
	t.Run("bad", func(t *testing.T) { t.Error(os.Getenv("REASON")) })
}

func init() { os.ReadFile("/sys/fs/cgroup/memory.max") }

func TestUnreachable(t *testing.T) {
	net.Dial("tcp", "node2:7000")
	net.Dial("tcp", "192.0.2.1:80")
	t.Error("this has another cause")
	os.ReadFile("/sys/fs/cgroup/cpu.max")
}

func TestFlakyWithLookup(t *testing.T) {
	os.ReadFile("/sys/fs/cgroup/cpu.max")
	TestFlaky(t)
}

var shared *Account

func TestOpen(t *testing.T) { shared = new(Account) }

func TestAfterOpen(t *testing.T) { shared.Deposit(1) }

func TestGosched(t *testing.T) {
	var hasRun atomic.Bool
	go func() { hasRun.Store(true) }()
	runtime.Gosched()
	if !hasRun.Load() {
		t.Error("the other goroutine has not run yet")
	}
}

func ExampleAccount_Balance() {
	fmt.Println(new(Account).Balance())
	// Output: 0
}
