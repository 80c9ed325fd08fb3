// Command server is one member of an etcd cluster: `server NAME NAME=URL,NAME=URL,...`.
package main

import (
	"log"
	"net/url"
	"os"

	"go.etcd.io/etcd/server/v3/embed"
)

func urls(address string) []url.URL { return []url.URL{{Scheme: "http", Host: address}} }

func main() {
	config := embed.NewConfig()
	config.Name, config.InitialCluster, config.Dir = os.Args[1], os.Args[2], "/data"
	config.ListenPeerUrls, config.AdvertisePeerUrls = urls("0.0.0.0:2380"), urls(config.Name+":2380")
	config.ListenClientUrls, config.AdvertiseClientUrls = urls("0.0.0.0:2379"), urls(config.Name+":2379")
	// With these values, a short run takes snapshots, sends them to members that lag, and compacts in several batches.
	config.SnapshotCount, config.SnapshotCatchUpEntries, config.CompactionBatchLimit = 20, 5, 10
	config.LogLevel = "error"
	member, err := embed.StartEtcd(config)
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(<-member.Err())
}
