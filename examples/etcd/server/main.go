// Command server is one member of an etcd cluster. Its argument is the path of its configuration file.
package main

import (
	"log"
	"os"

	"go.etcd.io/etcd/server/v3/embed"
)

func main() {
	config, err := embed.ConfigFromFile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	member, err := embed.StartEtcd(config)
	if err != nil {
		log.Fatal(err)
	}
	go reportRole(member.Server)
	go reportData(member.Server)
	log.Fatal(<-member.Err())
}
