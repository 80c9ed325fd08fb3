package main

import (
	"context"
	"encoding/json"
	"expvar"
	"fmt"
	"hash/crc32"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/etcdserver"
)

// The interval at which etcd's Raft ticks by default.
const tick = 100 * time.Millisecond

// reportRole prints the member's role and term whenever they have changed.
func reportRole(server *etcdserver.EtcdServer) {
	var last string
	for {
		changed := server.LeaderChangedNotify()
		// The server's own Leader and Term change at different times, but this status is consistent.
		var status struct {
			RaftState string
			Term      uint64
		}
		if json.Unmarshal([]byte(expvar.Get("raft.status").String()), &status) == nil && status.RaftState != "" {
			if line := fmt.Sprintf(`{"role":%q,"term":%d}`, status.RaftState, status.Term); line != last {
				fmt.Println(line)
				last = line
			}
		}
		select {
		case <-changed:
		case <-time.After(tick):
		}
	}
}

// reportData prints the revision of the member's own copy of the data, with a checksum, whenever it has changed.
func reportData(server *etcdserver.EtcdServer) {
	all := &pb.RangeRequest{Key: []byte{0}, RangeEnd: []byte{0}, Serializable: true}
	var last int64
	for range time.Tick(tick) {
		if server.KV().Rev() == last {
			continue
		}
		found, err := server.Range(context.Background(), all)
		if err != nil {
			continue
		}
		sum := crc32.NewIEEE()
		for _, each := range found.Kvs {
			fmt.Fprintf(sum, "%q %q %d\n", each.Key, each.Value, each.ModRevision)
		}
		last = found.Header.Revision
		fmt.Printf("{\"applied\":{\"index\":%d,\"checksum\":%d}}\n", last, sum.Sum32())
	}
}
