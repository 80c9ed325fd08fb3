package listed

import (
	"fmt"
	"os"
	"testing"
	"time"
)

var count int

// TestMain prints a line that looks like a test, hides all further output, and fails after more than one test.
func TestMain(m *testing.M) {
	fmt.Print("TestImaginary\nloading... ")
	os.Stdout, _ = os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	code := m.Run()
	os.Exit(code + count/2)
}

func work(t *testing.T) {
	count++
	if testing.Short() {
		t.Skip()
	}
	if os.Getenv("SLOW") != "" {
		time.Sleep(6 * time.Minute)
	}
}

func TestFirst(t *testing.T)  { work(t) }
func TestSecond(t *testing.T) { work(t) }
