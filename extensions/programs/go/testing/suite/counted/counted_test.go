package counted

import (
	"os"
	"runtime"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	code := m.Run()
	os.Exit(code + runtime.NumGoroutine() - 1)
}

func TestJoined(t *testing.T) {
	done := make(chan bool)
	go func() {
		time.Sleep(time.Millisecond)
		done <- true
	}()
	<-done
}

func TestAbandoned(t *testing.T) { go time.Sleep(time.Minute) }
