//go:build js

// This file takes the place of Go's in-memory network for js/wasm. It gives package net the sockets of the
// simulated machine, whose other half is sockets.ts.

package net

import (
	"context"
	"net/netip"
	"os"
	"sync"
	"syscall"
	"syscall/js"
	"time"
	"unsafe"
)

// No host function blocks. Each returns a handle, a count or a negated errno. After EAGAIN, the host calls
// js.WakeSocket with the handle when it is worth trying again.

//go:wasmimport sockets listen
func hostListen(ip string, port int32) int32

//go:wasmimport sockets connect
func hostConnect(ip string, port int32) int32

//go:wasmimport sockets bind
func hostBind(ip string, port int32) int32

//go:wasmimport sockets lookup
func hostLookup(name string) int32

//go:wasmimport sockets status
func hostStatus(handle int32) int32

//go:wasmimport sockets accept
func hostAccept(handle int32) int32

//go:wasmimport sockets read
func hostRead(handle int32, buffer unsafe.Pointer, size int32) int32

//go:wasmimport sockets write
func hostWrite(handle int32, buffer unsafe.Pointer, size int32) int32

//go:wasmimport sockets send
func hostSend(handle int32, buffer unsafe.Pointer, size int32, ip string, port int32) int32

//go:wasmimport sockets localAddress
func hostLocalAddress(handle int32, buffer unsafe.Pointer) int32

//go:wasmimport sockets remoteAddress
func hostRemoteAddress(handle int32, buffer unsafe.Pointer) int32

//go:wasmimport sockets keepAlive
func hostKeepAlive(handle, milliseconds int32)

//go:wasmimport sockets shutdown
func hostShutdown(handle int32)

//go:wasmimport sockets close
func hostClose(handle int32)

// fakeNetFD is an open socket, or a name lookup in progress. Package net expects this name.
type fakeNetFD struct {
	handle        int32
	owner         *netFD
	closed        bool
	readClosed    bool
	readDeadline  time.Time
	writeDeadline time.Time
	// writing keeps the parts of one Write together.
	writing sync.Mutex
	// changed is closed to wake all goroutines that wait. It is nil while none does.
	changed chan struct{}
}

// descriptors needs no lock, because goroutines are never preempted.
var descriptors = map[int32]*fakeNetFD{}

func init() {
	js.WakeSocket = func(handle int32) {
		if d := descriptors[handle]; d != nil {
			d.wake()
		}
	}
}

func newDescriptor(handle int32) *fakeNetFD {
	d := &fakeNetFD{handle: handle}
	descriptors[handle] = d
	return d
}

// openDescriptor waits until the host has opened the handle.
func openDescriptor(ctx context.Context, call string, handle int32) (*fakeNetFD, error) {
	d := newDescriptor(handle)
	if _, err := d.retry(ctx, call, &d.writeDeadline, func() int32 { return hostStatus(handle) }); err != nil {
		d.Close()
		return nil, err
	}
	return d, nil
}

func (d *fakeNetFD) wake() {
	if d.changed != nil {
		close(d.changed)
		d.changed = nil
	}
}

// retry repeats a host call until its result is not EAGAIN. The deadline may change meanwhile.
func (d *fakeNetFD) retry(ctx context.Context, call string, deadline *time.Time, attempt func() int32) (int, error) {
	for {
		switch {
		case d.closed:
			return 0, ErrClosed
		case ctx.Err() != nil:
			return 0, mapErr(ctx.Err())
		case !deadline.IsZero() && time.Until(*deadline) <= 0:
			return 0, os.ErrDeadlineExceeded
		}
		// Done may take a lock and so yield, which must not happen between an attempt and its wait.
		done := ctx.Done()
		if d.closed {
			continue
		}
		result := attempt()
		if result >= 0 {
			return int(result), nil
		}
		if errno := syscall.Errno(-result); errno != syscall.EAGAIN {
			return 0, os.NewSyscallError(call, errno)
		}
		d.wait(done, *deadline)
	}
}

func (d *fakeNetFD) wait(done <-chan struct{}, deadline time.Time) {
	if d.changed == nil {
		d.changed = make(chan struct{})
	}
	changed := d.changed
	var expired <-chan time.Time
	if !deadline.IsZero() {
		timer := time.NewTimer(time.Until(deadline))
		defer timer.Stop()
		expired = timer.C
	}
	select {
	case <-changed:
	case <-expired:
	case <-done:
	}
}

// address returns the local or remote address. For UDP, the remote one is the sender of the last datagram read.
func (d *fakeNetFD) address(remote bool) netip.AddrPort {
	var text [64]byte
	var size int32
	if remote {
		size = hostRemoteAddress(d.handle, unsafe.Pointer(&text))
	} else {
		size = hostLocalAddress(d.handle, unsafe.Pointer(&text))
	}
	address, _ := netip.ParseAddrPort(string(text[:size]))
	return netip.AddrPortFrom(address.Addr().Unmap(), address.Port())
}

func (d *fakeNetFD) Close() error {
	if d.closed {
		return ErrClosed
	}
	d.closed = true
	delete(descriptors, d.handle)
	hostClose(d.handle)
	d.wake()
	return nil
}

func (d *fakeNetFD) SetDeadline(t time.Time) error {
	d.writeDeadline = t
	return d.SetReadDeadline(t)
}

func (d *fakeNetFD) SetReadDeadline(t time.Time) error {
	d.readDeadline = t
	return d.deadlineChanged()
}

func (d *fakeNetFD) SetWriteDeadline(t time.Time) error {
	d.writeDeadline = t
	return d.deadlineChanged()
}

func (d *fakeNetFD) deadlineChanged() error {
	if d.closed {
		return ErrClosed
	}
	d.wake()
	return nil
}

func (d *fakeNetFD) dup() (*os.File, error) { return nil, syscall.ENOSYS }

func sysSocket(family, sotype, proto int) (int, error) { return 0, syscall.ENOSYS }

func bufferOf(p []byte) unsafe.Pointer { return unsafe.Pointer(unsafe.SliceData(p)) }

// hostIP formats an address for the host, which has only IPv4 apart from loopback.
func hostIP(ip IP) string {
	if len(ip) == 0 || ip.IsUnspecified() {
		return "0.0.0.0"
	}
	return ip.String()
}

// socket opens every listener and connection of package net.
func socket(ctx context.Context, net string, family, sotype, proto int, ipv6only bool, laddr, raddr sockaddr, _ func(context.Context, string, string, syscall.RawConn) error) (*netFD, error) {
	fd := &netFD{family: family, sotype: sotype, net: net}
	var err error
	switch net {
	case "tcp", "tcp4", "tcp6":
		local, _ := laddr.(*TCPAddr)
		remote, _ := raddr.(*TCPAddr)
		err = openTCP(ctx, fd, local, remote)
	case "udp", "udp4", "udp6":
		local, _ := laddr.(*UDPAddr)
		remote, _ := raddr.(*UDPAddr)
		err = openUDP(ctx, fd, local, remote)
	default:
		err = os.NewSyscallError("socket", syscall.EAFNOSUPPORT)
	}
	if err != nil {
		return nil, err
	}
	fd.owner = fd
	return fd, nil
}
