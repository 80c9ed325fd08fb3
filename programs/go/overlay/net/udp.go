//go:build js

package net

import (
	"context"
	"net/netip"
	"syscall"
)

// openUDP binds a socket. With a remote address, the socket exchanges datagrams with that peer alone.
func openUDP(ctx context.Context, fd *netFD, local, remote *UDPAddr) (err error) {
	if local == nil {
		local = &UDPAddr{}
	}
	fd.fakeNetFD, err = openDescriptor(ctx, "bind", hostBind(hostIP(local.IP), int32(local.Port)))
	if err != nil {
		return err
	}
	bound := UDPAddrFromAddrPort(fd.address(false))
	fd.laddr = bound
	if remote != nil {
		fd.isConnected, fd.raddr = true, remote
		if bound.IP.IsUnspecified() {
			bound.IP = sourceIP(remote.IP)
		}
	}
	return nil
}

func (d *fakeNetFD) receive(p []byte) (int, netip.AddrPort, error) {
	for {
		n, err := d.retry(context.Background(), "recvfrom", &d.readDeadline, func() int32 {
			return hostRead(d.handle, bufferOf(p), int32(len(p)))
		})
		if err != nil {
			return 0, netip.AddrPort{}, err
		}
		sender := d.address(true)
		peer, isConnected := d.owner.raddr.(*UDPAddr)
		if !isConnected || peer.Port == int(sender.Port()) && peer.IP.Equal(sender.Addr().AsSlice()) {
			return n, sender, nil
		}
	}
}

func (d *fakeNetFD) send(p []byte, ip IP, port int) (int, error) {
	to := hostIP(ip)
	return d.retry(context.Background(), "sendto", &d.writeDeadline, func() int32 {
		return hostSend(d.handle, bufferOf(p), int32(len(p)), to, int32(port))
	})
}

// Package net calls one of the following for each address family. Control messages are ignored.

func (d *fakeNetFD) readFromInet4(p []byte, from *syscall.SockaddrInet4) (int, error) {
	n, sender, err := d.receive(p)
	if err == nil {
		from.Addr, from.Port = sender.Addr().As4(), int(sender.Port())
	}
	return n, err
}

func (d *fakeNetFD) readFromInet6(p []byte, from *syscall.SockaddrInet6) (int, error) {
	n, sender, err := d.receive(p)
	from.Addr, from.Port = sender.Addr().As16(), int(sender.Port())
	return n, err
}

func (d *fakeNetFD) readFrom(p []byte) (int, syscall.Sockaddr, error) {
	from := &syscall.SockaddrInet4{}
	n, err := d.readFromInet4(p, from)
	return n, from, err
}

func (d *fakeNetFD) readMsg(p, _ []byte, _ int) (n, oobn, flags int, from syscall.Sockaddr, err error) {
	n, from, err = d.readFrom(p)
	return
}

func (d *fakeNetFD) readMsgInet4(p, _ []byte, _ int, from *syscall.SockaddrInet4) (n, oobn, flags int, err error) {
	n, err = d.readFromInet4(p, from)
	return
}

func (d *fakeNetFD) readMsgInet6(p, _ []byte, _ int, from *syscall.SockaddrInet6) (n, oobn, flags int, err error) {
	n, err = d.readFromInet6(p, from)
	return
}

func (d *fakeNetFD) writeToInet4(p []byte, to *syscall.SockaddrInet4) (int, error) {
	return d.send(p, to.Addr[:], to.Port)
}

func (d *fakeNetFD) writeToInet6(p []byte, to *syscall.SockaddrInet6) (int, error) {
	return d.send(p, to.Addr[:], to.Port)
}

func (d *fakeNetFD) writeTo(p []byte, to syscall.Sockaddr) (int, error) {
	switch to := to.(type) {
	case *syscall.SockaddrInet4:
		return d.writeToInet4(p, to)
	case *syscall.SockaddrInet6:
		return d.writeToInet6(p, to)
	}
	return d.Write(p)
}

func (d *fakeNetFD) writeMsg(p, _ []byte, to syscall.Sockaddr) (n, oobn int, err error) {
	n, err = d.writeTo(p, to)
	return
}

func (d *fakeNetFD) writeMsgInet4(p, _ []byte, to *syscall.SockaddrInet4) (n, oobn int, err error) {
	if to == nil {
		return d.writeMsg(p, nil, nil)
	}
	return d.writeMsg(p, nil, to)
}

func (d *fakeNetFD) writeMsgInet6(p, _ []byte, to *syscall.SockaddrInet6) (n, oobn int, err error) {
	if to == nil {
		return d.writeMsg(p, nil, nil)
	}
	return d.writeMsg(p, nil, to)
}
