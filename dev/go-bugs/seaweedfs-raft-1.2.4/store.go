package main

import (
	"encoding/json"
	"hash/crc32"
	"log"
	"net/http"
	"sync"

	"github.com/seaweedfs/raft"
)

// command reads or writes a key.
type command struct{ Method, Key, Value string }

func (*command) CommandName() string { return "store" }

func (c *command) Apply(context raft.Context) (any, error) {
	values := context.Server().Context().(*store).values
	if c.Method == http.MethodPut {
		values[c.Key] = c.Value
	}
	return values[c.Key], nil
}

// applied has the index of the last applied entry, and a checksum of all entries so far.
type applied struct {
	Index    uint64 `json:"index"`
	Checksum uint32 `json:"checksum"`
}

// store is the replicated state.
type store struct {
	// values is used only by the library's main loop.
	values map[string]string
	mutex  sync.Mutex
	last   applied
	// voters has the members as of the last applied entry. The library lists only the peers of a server.
	voters map[string]bool
}

func newStore(voters []string) *store {
	s := &store{values: map[string]string{}, voters: map[string]bool{}}
	for _, name := range voters {
		s.voters[name] = true
	}
	return s
}

// record is called for each entry that the library applies, including its own.
func (s *store) record(entry *raft.LogEntry) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.last = applied{entry.Index(), crc32.Update(s.last.Checksum, crc32.IEEETable, entry.Command())}
	if kind := entry.CommandName(); kind == "raft:join" || kind == "raft:leave" {
		var change struct{ Name string }
		if err := json.Unmarshal(entry.Command(), &change); err != nil {
			log.Fatal(err)
		}
		s.voters[change.Name] = kind == "raft:join"
	}
}

func (s *store) hasVoter(name string) bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.voters[name]
}

func (s *store) lastApplied() applied {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.last
}
