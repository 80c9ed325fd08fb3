package main

import (
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"time"
)

// A stream is a TCP connection, a Unix connection, a connected UDP socket or an end of a pipe.
type stream interface {
	io.ReadWriteCloser
	syscall.Conn
}

// readNow reads without waiting, because a deadline would depend on the load of the machine.
func readNow(from syscall.Conn, size, flags int) string {
	raw, err := from.SyscallConn()
	if err != nil {
		return err.Error()
	}
	data, n := make([]byte, size), 0
	var failure error
	err = raw.Read(func(fd uintptr) bool {
		if flags == 0 {
			n, failure = syscall.Read(int(fd), data)
		} else {
			n, _, failure = syscall.Recvfrom(int(fd), data, flags)
		}
		return true
	})
	return fmt.Sprint(summary(data[:max(0, n)]), " ", failure, " ", err)
}

// exchangeDatagram sends a datagram to a new socket that asks for some control messages, and receives it with them.
func exchangeDatagram() []any {
	network := pick("udp", "udp4")
	server, err := net.ListenUDP(network, nil)
	check(err)
	defer server.Close()
	raw, err := server.SyscallConn()
	check(err)
	result := []any{"control", network}
	for _, option := range [][2]int{
		{syscall.IPPROTO_IP, syscall.IP_PKTINFO}, {syscall.IPPROTO_IP, syscall.IP_RECVTOS},
		{syscall.IPPROTO_IP, syscall.IP_MTU_DISCOVER}, {syscall.IPPROTO_IPV6, syscall.IPV6_MTU_DISCOVER},
		{syscall.IPPROTO_IPV6, syscall.IPV6_RECVPKTINFO}, {syscall.IPPROTO_IPV6, syscall.IPV6_RECVTCLASS},
	} {
		value := random.IntN(2)
		raw.Control(func(fd uintptr) {
			result = append(result, value, syscall.SetsockoptInt(int(fd), option[0], option[1], value))
		})
	}
	self := &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: server.LocalAddr().(*net.UDPAddr).Port}
	_, _, err = server.WriteMsgUDP([]byte("ping"), nil, self)
	check(err)
	data, control := make([]byte, pick(2, 10)), make([]byte, pick(0, 200))
	n, controlBytes, flags, _, err := server.ReadMsgUDP(data, control)
	messages, _ := syscall.ParseSocketControlMessage(control[:controlBytes])
	return append(result, string(data[:n]), flags&(syscall.MSG_TRUNC|syscall.MSG_CTRUNC), messages, err)
}

func socketOperations() ([]operation, func()) {
	var listeners []net.Listener
	var streams []stream
	var all []io.Closer
	waiting := map[net.Listener]int{}
	isClosed := map[any]bool{}

	keep := func(some ...stream) {
		for _, each := range some {
			streams, all = append(streams, each), append(all, each)
		}
	}
	withListener := func(name string, do func(listener net.Listener) []any) operation {
		return func() []any {
			if len(listeners) == 0 {
				return nil
			}
			at := random.IntN(len(listeners))
			if result := do(listeners[at]); result != nil {
				return append([]any{name, fmt.Sprint("@", at)}, result...)
			}
			return nil
		}
	}
	withStream := func(name string, do func(each stream) []any) operation {
		return func() []any {
			if len(streams) == 0 {
				return nil
			}
			// The newest streams get the most operations, so that both ends of a connection do.
			at := max(0, len(streams)-1-random.IntN(3))
			if result := do(streams[at]); result != nil {
				return append([]any{name, fmt.Sprint("#", at)}, result...)
			}
			return nil
		}
	}
	accept := func(listener net.Listener) []any {
		if waiting[listener] == 0 && !isClosed[listener] {
			return nil
		}
		conn, err := listener.Accept()
		if err != nil {
			return []any{err}
		}
		waiting[listener]--
		keep(conn.(stream))
		return []any{conn.LocalAddr(), conn.RemoteAddr()}
	}
	dial := withListener("dial", func(listener net.Listener) []any {
		// Another process may have taken the port of a closed listener, so it is tried only while it is being closed.
		if isClosed[listener] {
			return nil
		}
		if random.IntN(8) == 0 {
			listener.Close()
			isClosed[listener] = true
		}
		network, address := listener.Addr().Network(), listener.Addr().String()
		if tcp, ok := listener.Addr().(*net.TCPAddr); ok {
			address = fmt.Sprint(pick("127.0.0.1:", "127.0.0.1:", "127.0.0.1:", "127.0.0.2:"), tcp.Port)
		}
		conn, err := net.Dial(network, address)
		if err != nil {
			return []any{err}
		}
		waiting[listener]++
		keep(conn.(stream))
		result := []any{conn.LocalAddr(), conn.RemoteAddr()}
		if random.IntN(4) > 0 {
			result = append(result, accept(listener)...)
		}
		return result
	})
	write := withStream("write", func(each stream) []any {
		data := someBytes()
		n, err := each.Write(data)
		return []any{summary(data), n, err}
	})
	read := withStream("read", func(each stream) []any {
		size, flags := pick(2, 100, 20_000), pick(0, 0, 0, syscall.MSG_PEEK)
		return []any{size, flags, readNow(each, size, flags)}
	})

	operations := []operation{
		dial, dial, write, write, write, write, read, read, read, read, read,
		func() []any {
			network := pick("tcp", "tcp", "tcp4", "unix")
			address := pick("127.0.0.1:0", "127.0.0.1:0", "127.0.0.1:0", "192.0.2.1:0")
			if network == "unix" {
				address = pick("socket", "missing/socket")
			}
			listener, err := net.Listen(network, address)
			if err != nil {
				return []any{"listen", err}
			}
			listeners, all = append(listeners, listener), append(all, listener)
			return []any{"listen", network, listener.Addr()}
		},
		func() []any {
			if random.IntN(3) > 0 {
				return nil
			}
			reader, writer, err := os.Pipe()
			keep(reader, writer)
			return []any{"pipe", err}
		},
		func() []any {
			if random.IntN(3) > 0 {
				return nil
			}
			server, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
			check(err)
			client, err := net.DialUDP("udp", nil, server.LocalAddr().(*net.UDPAddr))
			check(err)
			keep(server, client)
			return []any{"udp", client.LocalAddr(), client.RemoteAddr()}
		},
		exchangeDatagram,
		withListener("accept", accept),
		withListener("relisten", func(listener net.Listener) []any {
			if isClosed[listener] {
				return nil
			}
			_, err := net.Listen(listener.Addr().Network(), listener.Addr().String())
			return []any{err}
		}),
		withStream("close", func(each stream) []any { return []any{each.Close()} }),
		withStream("closewrite", func(each stream) []any {
			if conn, ok := each.(interface{ CloseWrite() error }); ok {
				return []any{conn.CloseWrite()}
			}
			return nil
		}),
		withStream("options", func(each stream) []any {
			conn, ok := each.(*net.TCPConn)
			if !ok {
				return nil
			}
			return []any{conn.SetLinger(0), conn.SetNoDelay(false), conn.SetKeepAlivePeriod(pick(time.Second, 10*time.Hour))}
		}),
	}
	// The simulated loopback interface takes microseconds, where that of Linux delivers within the call.
	for at, each := range operations {
		operations[at] = func() []any {
			result := each()
			if result != nil {
				time.Sleep(100 * time.Microsecond)
			}
			return result
		}
	}
	return operations, func() {
		for _, each := range all {
			each.Close()
		}
	}
}
