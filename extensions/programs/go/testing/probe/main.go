// Command probe does one thing that the tests observe. Its first argument says which.
package main

import (
	"bytes"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"
)

func main() {
	map[string]func(){
		"serve": serve, "machine": machine, "orders": orders, "sockets": sockets,
		"echo": echo, "count": count, "panic": crash, "exit": exit, "fill": fill, "memory": memory,
		"linux": linux, "unsimulated": unsimulated, "deadlock": deadlock, "print": echoLines,
		"http2": serveHTTP2, "postgres": askForTLS, "once": startOnce, "recurse": func() { recurse(1_000_000) },
		"interleave": interleave, "spin": spin, "read-twice": readTwice, "give-up": giveUp, "loop": loop,
		"high-memory": highMemory, "contend": contend,
	}[os.Args[1]]()
	time.Sleep(time.Hour)
}

func report(key string, value any) { json.NewEncoder(os.Stdout).Encode(map[string]any{key: value}) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func serve() {
	signal.Notify(make(chan os.Signal, 1), syscall.SIGTERM, syscall.SIGHUP)
	log.Fatal(http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, "%s %s %s", r.Method, r.URL.Path, must(io.ReadAll(r.Body)))
	})))
}

// serveHTTP2 returns the header X-Order in a header and in a trailer, as gRPC returns its status.
func serveHTTP2() {
	server := http.Server{Addr: ":8080", Protocols: new(http.Protocols)}
	server.Protocols.SetUnencryptedHTTP2(true)
	server.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Order", r.Header.Get("X-Order"))
		w.Header().Set(http.TrailerPrefix+"X-Result", r.Header.Get("X-Order"))
	})
	log.Fatal(server.ListenAndServe())
}

func machine() {
	report("args", os.Args)
	report("greeting", os.Getenv("GREETING"))
	report("file", string(must(os.ReadFile("config.txt"))))
	report("hostname", must(os.Hostname()))
	report("addresses", fmt.Sprint(must(net.InterfaceAddrs())))
	report("self", must(net.LookupHost(must(os.Hostname()))))
	start := time.Now()
	time.Sleep(10 * time.Minute)
	report("slept", time.Since(start).Round(time.Second).String())
}

func orders() {
	var group sync.WaitGroup
	var goroutines []int
	for i := range 8 {
		group.Go(func() { goroutines = append(goroutines, i) })
	}
	group.Wait()
	report("goroutines", fmt.Sprint(goroutines))
	report("random", rand.Text())
}

// echo returns what it receives on TCP and UDP port 7.
func echo() {
	packets := must(net.ListenPacket("udp", ":7"))
	go func() {
		for buffer := make([]byte, 100); ; {
			n, from, _ := packets.ReadFrom(buffer)
			must(packets.WriteTo(buffer[:n], from))
		}
	}()
	for listener := must(net.Listen("tcp", must(os.Hostname())+":7")); ; {
		conn := must(listener.Accept())
		go func() {
			defer conn.Close()
			io.Copy(conn, conn)
		}()
	}
}

// sockets is a client of the node "echo".
func sockets() {
	_, err := net.Dial("tcp", "echo:8")
	report("refused", errors.Is(err, syscall.ECONNREFUSED))
	_, err = net.Dial("tcp", "nowhere:7")
	lookup, _ := errors.AsType[*net.DNSError](err)
	report("unknownHost", lookup != nil && lookup.IsNotFound)
	listener := must(net.Listen("tcp", ":9"))
	_, err = net.Listen("tcp", ":9")
	report("inUse", errors.Is(err, syscall.EADDRINUSE))
	time.AfterFunc(time.Second, func() { listener.Close() })
	_, err = listener.Accept()
	report("closed", errors.Is(err, net.ErrClosed))

	conn := must(net.Dial("tcp", "echo:7")).(*net.TCPConn)
	report("peer", conn.RemoteAddr().String())
	conn.SetReadDeadline(time.Now().Add(time.Second))
	_, err = conn.Read(make([]byte, 1))
	report("deadline", errors.Is(err, os.ErrDeadlineExceeded))
	conn.SetReadDeadline(time.Time{})
	sent := bytes.Repeat([]byte(rand.Text()), 40_000)
	go func() {
		must(conn.Write(sent))
		conn.CloseWrite()
	}()
	report("echoed", bytes.Equal(must(io.ReadAll(conn)), sent))

	packets, buffer := must(net.Dial("udp", "echo:7")), make([]byte, 4)
	must(packets.Write([]byte("truncated")))
	report("datagram", string(buffer[:must(packets.Read(buffer))]))

	secure := httptest.NewTLSServer(http.NotFoundHandler())
	report("tls", tls.VersionName(must(secure.Client().Get(secure.URL)).TLS.Version))
}

// count appends a byte to a file at each start, and reads the file through a mapping from before the write.
func count() {
	file := must(os.OpenFile("starts", os.O_RDWR|os.O_CREATE, 0o600))
	size := must(file.Stat()).Size()
	mapped := must(syscall.Mmap(int(file.Fd()), 0, 4096, syscall.PROT_READ, syscall.MAP_SHARED))
	must(file.WriteAt([]byte("x"), size))
	must(0, file.Sync())
	must(0, must(os.Open(".")).Sync())
	report("starts", bytes.Count(mapped, []byte("x")))
}

// startOnce leaves a lock file behind, because of which it cannot start again. Its port gets a connection before that.
func startOnce() {
	must(net.Listen("tcp", ":80"))
	must(net.Dial("tcp", "localhost:80"))
	must(os.OpenFile("lock", os.O_CREATE|os.O_EXCL, 0o600))
}

// askForTLS sends PostgreSQL's SSLRequest, as a driver does with sslmode=prefer.
func askForTLS() {
	conn := must(net.Dial("tcp", "db:5432"))
	must(conn.Write([]byte{0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f}))
	reply := make([]byte, 1)
	must(conn.Read(reply))
	report("reply", string(reply))
}

// fill extends a file until the disk is full.
func fill() {
	file := must(os.Create("growing"))
	var err error
	for offset := int64(0); err == nil; offset += 4096 {
		time.Sleep(100 * time.Millisecond)
		_, err = file.WriteAt(make([]byte, 4096), offset)
	}
	report("isFull", errors.Is(err, syscall.ENOSPC))
	report("closed", errors.Is(syscall.Fsync(99), syscall.EBADF))
}

var starts int

// memory reports whether its variables and a large new slice are zero, and then overwrites them.
func memory() {
	slice := make([]byte, 40<<20)
	report("isClean", starts == 0 && bytes.IndexByte(slice, 1) < 0)
	starts++
	copy(slice, bytes.Repeat([]byte{1}, len(slice)))
}

func crash() {
	go waitForever()
	time.Sleep(2 * time.Second)
	var counts map[string]int
	counts["starts"]++
}

func waitForever() { make(chan int) <- 1 }

func exit() {
	fmt.Fprint(os.Stderr, "panic: only a log line")
	os.Exit(2)
}
