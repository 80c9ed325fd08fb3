//go:build js

package net

import (
	"context"
	"io"
	"syscall"
	"time"
)

// maxWrite is the most that one host call writes, so that a large Write blocks when the peer does not read.
const maxWrite = 64 << 10

// openTCP connects to remote, or listens on local if there is no remote.
func openTCP(ctx context.Context, fd *netFD, local, remote *TCPAddr) (err error) {
	if remote != nil {
		fd.fakeNetFD, err = openDescriptor(ctx, "connect", hostConnect(hostIP(remote.IP), int32(remote.Port)))
		if err == nil {
			fd.setConnected()
		}
		return err
	}
	if local == nil {
		local = &TCPAddr{}
	}
	fd.fakeNetFD, err = openDescriptor(ctx, "bind", hostListen(hostIP(local.IP), int32(local.Port)))
	if err == nil {
		fd.laddr = TCPAddrFromAddrPort(fd.address(false))
	}
	return err
}

func (fd *netFD) setConnected() {
	fd.isConnected = true
	fd.laddr = TCPAddrFromAddrPort(fd.address(false))
	fd.raddr = TCPAddrFromAddrPort(fd.address(true))
}

func (d *fakeNetFD) accept(Addr) (*netFD, error) {
	handle, err := d.retry(context.Background(), "accept", &d.readDeadline, func() int32 { return hostAccept(d.handle) })
	if err != nil {
		return nil, err
	}
	fd := &netFD{family: d.owner.family, sotype: d.owner.sotype, net: d.owner.net, fakeNetFD: newDescriptor(int32(handle))}
	fd.owner = fd
	fd.setConnected()
	return fd, nil
}

func (d *fakeNetFD) Read(p []byte) (int, error) {
	if d.owner.sotype == syscall.SOCK_DGRAM {
		n, _, err := d.receive(p)
		return n, err
	}
	if len(p) == 0 && !d.closed {
		return 0, nil
	}
	n, err := d.retry(context.Background(), "read", &d.readDeadline, func() int32 {
		if d.readClosed {
			return 0
		}
		return hostRead(d.handle, bufferOf(p), int32(len(p)))
	})
	if n == 0 && err == nil {
		return 0, io.EOF
	}
	return n, err
}

func (d *fakeNetFD) Write(p []byte) (written int, err error) {
	if d.owner.sotype == syscall.SOCK_DGRAM {
		peer, ok := d.owner.raddr.(*UDPAddr)
		if !ok {
			return 0, syscall.EDESTADDRREQ
		}
		return d.send(p, peer.IP, peer.Port)
	}
	d.writing.Lock()
	defer d.writing.Unlock()
	for {
		part := p[written:min(len(p), written+maxWrite)]
		n, err := d.retry(context.Background(), "write", &d.writeDeadline, func() int32 {
			return hostWrite(d.handle, bufferOf(part), int32(len(part)))
		})
		if written += n; err != nil || written == len(p) {
			return written, err
		}
	}
}

func (d *fakeNetFD) closeRead() error {
	d.readClosed = true
	d.wake()
	return nil
}

func (d *fakeNetFD) closeWrite() error {
	if d.closed {
		return ErrClosed
	}
	hostShutdown(d.handle)
	return nil
}

func setKeepAlive(fd *netFD, enabled bool) error {
	if !enabled {
		hostKeepAlive(fd.handle, 0)
		return nil
	}
	return setKeepAliveIdle(fd, 0)
}

func setKeepAliveIdle(fd *netFD, idle time.Duration) error {
	if idle == 0 {
		idle = defaultTCPKeepAliveIdle
	}
	if idle > 0 {
		hostKeepAlive(fd.handle, int32(max(idle, time.Second).Milliseconds()))
	}
	return nil
}

// These options are accepted, and have no effect.

func setNoDelay(*netFD, bool) error                    { return nil }
func setKeepAliveInterval(*netFD, time.Duration) error { return nil }
func setKeepAliveCount(*netFD, int) error              { return nil }
func (d *fakeNetFD) setReadBuffer(int) error           { return nil }
func (d *fakeNetFD) setWriteBuffer(int) error          { return nil }
func (d *fakeNetFD) setLinger(int) error               { return nil }
