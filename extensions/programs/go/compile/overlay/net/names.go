//go:build js

// The simulated machine has no name server and no netlink, so this file asks the host. Its other half is
// linux/names.ts.

package net

import (
	"context"
	"unsafe"
)

// hostLookup stores the IPv4 address of a name. It returns one of the constants below.
//
//go:wasmimport linux lookup
//go:noescape
func hostLookup(name string, address unsafe.Pointer) int32

const (
	nameFound = iota
	nameUnknown
	nameServerDown
)

// hostOwnAddress stores the IPv4 address at which other nodes reach this one.
//
//go:wasmimport linux ownAddress
//go:noescape
func hostOwnAddress(address unsafe.Pointer)

func (r *Resolver) lookupIP(ctx context.Context, network, name string) ([]IPAddr, error) {
	if r != nil && r.Dial != nil {
		return r.lookupIPInDNS(ctx, network, name)
	}
	var a [4]byte
	switch hostLookup(name, unsafe.Pointer(&a)) {
	case nameUnknown:
		return nil, newDNSError(errNoSuchHost, name, "")
	case nameServerDown:
		return nil, newDNSError(errServerTemporarilyMisbehaving, name, "")
	}
	return []IPAddr{{IP: IPv4(a[0], a[1], a[2], a[3])}}, nil
}

func (r *Resolver) lookupHost(ctx context.Context, name string) (addresses []string, err error) {
	found, err := r.lookupIP(ctx, "ip", name)
	for _, each := range found {
		addresses = append(addresses, each.String())
	}
	return addresses, err
}

const loopbackIndex, ethernetIndex = 1, 2

// interfaceTable returns the interface with an index, or all of them for 0.
func interfaceTable(index int) ([]Interface, error) {
	all := []Interface{
		{Index: loopbackIndex, MTU: 65536, Name: "lo", Flags: FlagUp | FlagRunning | FlagLoopback},
		{Index: ethernetIndex, MTU: 1500, Name: "eth0", Flags: FlagUp | FlagRunning | FlagBroadcast},
	}
	if index < 1 || index > len(all) {
		return all, nil
	}
	return all[index-1 : index], nil
}

// interfaceAddrTable returns the addresses of an interface, or of all of them for nil.
func interfaceAddrTable(of *Interface) (addresses []Addr, err error) {
	if of == nil || of.Index == loopbackIndex {
		addresses = append(addresses, &IPNet{IP: IPv4(127, 0, 0, 1), Mask: CIDRMask(8, 32)})
	}
	if of == nil || of.Index == ethernetIndex {
		var a [4]byte
		hostOwnAddress(unsafe.Pointer(&a))
		addresses = append(addresses, &IPNet{IP: IPv4(a[0], a[1], a[2], a[3]), Mask: CIDRMask(24, 32)})
	}
	return addresses, nil
}
