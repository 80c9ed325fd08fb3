// Package suite has tests with known outcomes, for those of `lockstep go test`.
package suite

import "sync"

type Account struct {
	lock    sync.Mutex
	balance int
}

func (a *Account) Balance() int {
	a.lock.Lock()
	defer a.lock.Unlock()
	return a.balance
}

// Deposit has a race: it releases the lock between its read and its write.
func (a *Account) Deposit(amount int) {
	balance := a.Balance()
	a.lock.Lock()
	defer a.lock.Unlock()
	a.balance = balance + amount
}

// Close never returns, because Balance needs the lock too.
func (a *Account) Close() int {
	a.lock.Lock()
	defer a.lock.Unlock()
	return a.Balance()
}
