package main

import (
	"encoding/json"
	"hash/crc32"
	"io"
	"net/http"

	"github.com/hashicorp/raft"
)

type command struct{ Method, Key, Value string }

// store is the replicated state machine.
type store struct {
	Values map[string]string
	// Index is that of the last command, and Checksum covers all commands so far.
	Index    uint64
	Checksum uint32
}

func newStore() *store { return &store{Values: map[string]string{}} }

func (s *store) Apply(entry *raft.Log) any {
	var c command
	if err := json.Unmarshal(entry.Data, &c); err != nil {
		panic(err)
	}
	if c.Method == http.MethodPut {
		s.Values[c.Key] = c.Value
	}
	s.Index = entry.Index
	s.Checksum = crc32.Update(s.Checksum, crc32.IEEETable, entry.Data)
	s.report()
	return s.Values[c.Key]
}

func (s *store) Snapshot() (raft.FSMSnapshot, error) {
	data, err := json.Marshal(s)
	return snapshot(data), err
}

func (s *store) Restore(source io.ReadCloser) error {
	*s = *newStore()
	if err := json.NewDecoder(source).Decode(s); err != nil {
		return err
	}
	s.report()
	checkConfiguration()
	return nil
}

func (s *store) report() {
	report(map[string]any{"applied": map[string]any{"index": s.Index, "checksum": s.Checksum}})
}

type snapshot []byte

func (data snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(data); err != nil {
		sink.Cancel()
		return err
	}
	return sink.Close()
}

func (snapshot) Release() {}
