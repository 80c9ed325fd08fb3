package main

import (
	"encoding/json"
	"log"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// report prints fields as one line of JSON. The test's option `consensus` reads them.
func report(fields map[string]any) {
	if err := json.NewEncoder(os.Stdout).Encode(fields); err != nil {
		log.Fatal(err)
	}
}

// voteReporter reports each term and each vote once it is durable, in the order of the writes.
type voteReporter struct {
	raft.StableStore
	writing  sync.Mutex
	voteTerm uint64
	// names has the members by their addresses, by which the library stores a vote.
	names map[string]string
}

func (r *voteReporter) SetUint64(key []byte, value uint64) error {
	r.writing.Lock()
	defer r.writing.Unlock()
	err := r.StableStore.SetUint64(key, value)
	if err == nil && string(key) == "CurrentTerm" {
		report(map[string]any{"term": value})
	} else if string(key) == "LastVoteTerm" {
		r.voteTerm = value
	}
	return err
}

func (r *voteReporter) Set(key, value []byte) error {
	err := r.StableStore.Set(key, value)
	if err == nil && string(key) == "LastVoteCand" {
		report(map[string]any{"vote": map[string]any{"term": r.voteTerm, "candidate": r.names[string(value)]}})
	}
	return err
}

// logReporter reports the last two entries of the log after each change.
type logReporter struct {
	raft.LogStore
	reading sync.Mutex
}

func (r *logReporter) StoreLogs(entries []*raft.Log) error {
	defer r.reportEnd()
	if slices.ContainsFunc(entries, func(entry *raft.Log) bool { return entry.Type != raft.LogCommand }) {
		defer checkConfiguration()
	}
	return r.LogStore.StoreLogs(entries)
}

func (r *logReporter) DeleteRange(first, last uint64) error {
	defer r.reportEnd()
	defer checkConfiguration()
	return r.LogStore.DeleteRange(first, last)
}

func (r *logReporter) reportEnd() {
	r.reading.Lock()
	defer r.reading.Unlock()
	last, err := r.LastIndex()
	if err != nil {
		return
	}
	end := []map[string]uint64{}
	for _, index := range []uint64{last - 1, last} {
		var entry raft.Log
		if r.GetLog(index, &entry) == nil {
			end = append(end, map[string]uint64{"index": index, "term": entry.Term})
		}
	}
	report(map[string]any{"log": end})
}

var configurationChecks = make(chan struct{}, 1)

// checkConfiguration says that the configuration may be about to change. The library has no observer for that.
func checkConfiguration() {
	select {
	case configurationChecks <- struct{}{}:
	default:
	}
}

// reportConfigurations reports the latest configuration whenever it has changed.
func reportConfigurations(node *raft.Raft) {
	var last []raft.Server
	for {
		if servers := node.GetConfiguration().Configuration().Servers; !slices.Equal(servers, last) {
			last = servers
			ids := map[raft.ServerSuffrage][]raft.ServerID{}
			for _, server := range servers {
				ids[server.Suffrage] = append(ids[server.Suffrage], server.ID)
			}
			report(map[string]any{"configuration": map[string]any{"voters": ids[raft.Voter], "learners": ids[raft.Nonvoter]}})
		}
		select {
		case <-configurationChecks:
			time.Sleep(time.Millisecond)
		case <-time.After(2 * time.Second):
		}
	}
}
