// Command server is one member of a JetStream cluster. Its argument is the path of its configuration file.
package main

import (
	"log"
	"os"

	"github.com/nats-io/nats-server/v2/server"
)

func main() {
	options, err := server.ProcessConfigFile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	member, err := server.NewServer(options)
	if err != nil {
		log.Fatal(err)
	}
	member.ConfigureLogger()
	member.Start()
	member.WaitForShutdown()
}
