package bank

import (
	"sync"
	"testing"
)

func TestSteady(t *testing.T) {}

func TestFlaky(t *testing.T) {
	var lock sync.Mutex
	var group sync.WaitGroup
	balance := 0
	for range 2 {
		group.Go(func() {
			lock.Lock()
			before := balance
			lock.Unlock()
			lock.Lock()
			balance = before + 1
			lock.Unlock()
		})
	}
	group.Wait()
	if balance != 2 {
		t.Errorf("the balance is %d", balance)
	}
}
