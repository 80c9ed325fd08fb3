//go:build js

package net

import (
	"context"
	"errors"
	"syscall"
	"syscall/js"
)

func (r *Resolver) lookupIP(ctx context.Context, _, name string) ([]IPAddr, error) {
	d, err := openDescriptor(ctx, "lookup", hostLookup(name))
	switch {
	case errors.Is(err, syscall.ENOENT):
		return nil, newDNSError(errNoSuchHost, name, "")
	case ctx.Err() != nil && err != nil:
		return nil, newDNSError(err, name, "")
	case err != nil:
		return nil, newDNSError(errServerTemporarilyMisbehaving, name, "")
	}
	defer d.Close()
	return []IPAddr{{IP: d.address(true).Addr().AsSlice()}}, nil
}

func (r *Resolver) lookupHost(ctx context.Context, name string) ([]string, error) {
	found, err := r.lookupIP(ctx, "ip", name)
	if err != nil {
		return nil, err
	}
	return []string{found[0].String()}, nil
}

// machineIP is the address at which other nodes reach this one.
func machineIP() IP { return ParseIP(js.Global().Get("machine").Get("address").String()) }

// sourceIP is the address from which this machine sends to a destination.
func sourceIP(destination IP) IP {
	if destination.IsLoopback() {
		return IPv4(127, 0, 0, 1)
	}
	return machineIP()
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
		addresses = append(addresses, &IPNet{IP: machineIP(), Mask: CIDRMask(24, 32)})
	}
	return addresses, nil
}
