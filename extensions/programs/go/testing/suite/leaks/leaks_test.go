// In this package, an unrelated timer is always pending.
package leaks

import (
	"context"
	"testing"
	"time"
)

func init() {
	go func() {
		for range time.Tick(10 * time.Millisecond) {
		}
	}()
}

var never = make(chan int)

func TestBlocked(t *testing.T) { go func() { <-never }() }

func TestBlockedLater(t *testing.T) {
	go func() {
		time.Sleep(time.Second)
		<-never
	}()
}

func TestWokenByTimer(t *testing.T) {
	ctx, cancel := context.WithTimeout(context.Background(), 24*time.Hour)
	go func() {
		defer cancel()
		<-ctx.Done()
	}()
}

func TestHourly(t *testing.T) {
	go func() {
		for range time.Tick(time.Hour) {
		}
	}()
}
