module example.com/etcd-load

go 1.27

// Version 3.7 delivers 15 to 25 % fewer messages per second under these loads, so 3.6 is the harder comparison.
require go.etcd.io/raft/v3 v3.6.0

require (
	github.com/gogo/protobuf v1.3.2 // indirect
	github.com/golang/protobuf v1.5.4 // indirect
	google.golang.org/protobuf v1.33.0 // indirect
)
