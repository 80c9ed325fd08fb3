package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"slices"
	"time"

	"github.com/seaweedfs/raft"
)

// reportChanges polls the server, and prints its state as one line of JSON whenever it has changed.
func reportChanges(server raft.Server, state *store) {
	for last := ""; ; time.Sleep(100 * time.Millisecond) {
		fields := map[string]any{"applied": state.lastApplied(), "log": endOfLog(server), "voters": votersOf(server, state)}
		term := server.Term()
		fields["role"], fields["term"] = server.State(), term
		line, err := json.Marshal(fields)
		if err != nil {
			log.Fatal(err)
		}
		// If the term has changed meanwhile, the role may belong to another one.
		if string(line) != last && server.Term() == term {
			last = string(line)
			fmt.Println(last)
		}
	}
}

func endOfLog(server raft.Server) (end []map[string]uint64) {
	entries := server.LogEntries()
	for _, entry := range entries[max(0, len(entries)-2):] {
		end = append(end, map[string]uint64{"index": entry.Index(), "term": entry.Term()})
	}
	return end
}

// votersOf returns nil for a spare.
func votersOf(server raft.Server, state *store) []string {
	voters := slices.Collect(maps.Keys(server.Peers()))
	if state.hasVoter(server.Name()) {
		voters = append(voters, server.Name())
	} else if server.IsLogEmpty() {
		return nil
	}
	slices.Sort(voters)
	return voters
}
