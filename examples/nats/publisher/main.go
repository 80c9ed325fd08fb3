// Command publisher publishes a message for each HTTP request, and reports whether the stream has all that it has
// acknowledged. Its argument is the list of servers.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const (
	timeout = 3 * time.Second
	// The stream is read once no request has come for this long.
	quiet = 8 * time.Second
)

// A message is one that JetStream has acknowledged with a sequence number.
type message struct {
	sequence uint64
	text     string
}

var (
	sent         atomic.Int64
	mutex        sync.Mutex
	acknowledged []message
)

// report sets the state that the properties see. lost is nil until the stream has been read after the last request.
func report(lost []string, failure string) {
	json.NewEncoder(os.Stdout).Encode(map[string]any{"lost": lost, "failure": failure})
}

// lostMessages reads each acknowledged message from the leader of the stream.
func lostMessages(js jetstream.JetStream) ([]string, error) {
	mutex.Lock()
	expected := slices.Clone(acknowledged)
	mutex.Unlock()
	stream, err := js.Stream(context.Background(), "orders")
	if err != nil {
		return nil, err
	}
	lost := []string{}
	for _, each := range expected {
		found, err := stream.GetMsg(context.Background(), each.sequence)
		if err != nil && !errors.Is(err, jetstream.ErrMsgNotFound) {
			return nil, err
		}
		if err != nil || string(found.Data) != each.text {
			lost = append(lost, each.text)
		}
	}
	return lost, nil
}

func main() {
	connection, err := nats.Connect(os.Args[1], nats.RetryOnFailedConnect(true), nats.MaxReconnects(-1),
		nats.ReconnectWait(time.Second), nats.PingInterval(2*time.Second))
	if err != nil {
		log.Fatal(err)
	}
	js, err := jetstream.New(connection, jetstream.WithDefaultTimeout(timeout))
	if err != nil {
		log.Fatal(err)
	}
	config := jetstream.StreamConfig{Name: "orders", Subjects: []string{"orders"}, Replicas: 3}
	for _, err = js.CreateStream(context.Background(), config); err != nil; _, err = js.CreateStream(context.Background(), config) {
		time.Sleep(time.Second)
	}

	var reading *time.Timer
	reading = time.AfterFunc(quiet, func() {
		before := sent.Load()
		lost, err := lostMessages(js)
		if before != sent.Load() {
			return
		}
		if err != nil {
			report(nil, err.Error())
			reading.Reset(quiet)
			return
		}
		report(lost, "")
	})
	log.Fatal(http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		text := fmt.Sprint("order", sent.Add(1))
		report(nil, "")
		reading.Reset(quiet)
		ack, err := js.Publish(context.Background(), "orders", []byte(text), jetstream.WithMsgID(text))
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		mutex.Lock()
		defer mutex.Unlock()
		acknowledged = append(acknowledged, message{ack.Sequence, text})
	})))
}
