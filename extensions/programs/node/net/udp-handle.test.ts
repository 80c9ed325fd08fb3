import { expect, it } from 'vitest';
import { numberForNode } from '../../os/linux/error-numbers.ts';
import { simulate } from '../../script/simulate.ts';
import { inlineProgram } from '../../testing/inline-program.ts';
import { UdpHandle } from './udp-handle.ts';

const [EBADF, EINVAL, EMSGSIZE, EADDRINUSE, EADDRNOTAVAIL] = [
  'EBADF',
  'EINVAL',
  'EMSGSIZE',
  'EADDRINUSE',
  'EADDRNOTAVAIL',
].map(numberForNode);
const GROUP = '239.1.1.1';

it('validates options and memberships as Linux does', () =>
  simulate(1, async (world) => {
    const handle = new UdpHandle();
    expect(handle.setBroadcast()).toEqual(EBADF);
    expect(handle.getsockname({})).toEqual(EBADF);
    expect(handle.getpeername({})).toEqual(EBADF);
    expect(['name', '10.239.1.1', GROUP, GROUP].map((group) => handle.addMembership(group))).toEqual([
      EINVAL,
      EINVAL,
      0,
      EADDRINUSE,
    ]);
    expect(['name', '0.0.0.0', undefined].map((at) => handle.dropMembership(GROUP, at))).toEqual([
      EINVAL,
      0,
      EADDRNOTAVAIL,
    ]);
    expect(handle.bind('0.0.0.0', 1)).toEqual(EINVAL);
    expect(handle.setBroadcast()).toBe(0);
    expect(handle.setMulticastLoopback(1)).toBe(0);
    expect(['name', '0.0.0.0'].map((at) => handle.setMulticastInterface(at))).toEqual([EINVAL, 0]);
    expect([0, 1, 255, 256].map((ttl) => [handle.setTTL(ttl), handle.setMulticastTTL(ttl)])).toEqual([
      [EINVAL, 0],
      [0, 0],
      [0, 0],
      [EINVAL, EINVAL],
    ]);
    expect(
      [65_507, 65_508].map((size) => handle.send(null, [Buffer.alloc(size)], 1, 9, '127.0.0.1')),
    ).toEqual([65_508, EMSGSIZE]);
    await world.sleep(1);
  }));

it('delivers a multicast datagram to the members of its group, and to its own machine only with loopback', () =>
  simulate(1, async (world) => {
    const received: string[] = [];
    const open = (name: string, address: string, group: string) => {
      const handle = new UdpHandle();
      handle.bind(address, 53);
      handle.addMembership(group);
      handle.onmessage = (_size, _handle, data, from) =>
        received.push(`${name} ${String(data)} ${from.address}`);
      return handle;
    };
    await world.start(
      'member',
      inlineProgram(() => open('member', '::', GROUP)),
    );
    await world.start(
      'other',
      inlineProgram(() => open('other', '0.0.0.0', '239.2.2.2')),
    );
    const sender = open('sender', '0.0.0.0', GROUP);
    for (const text of ['one', 'two']) {
      sender.send(null, [Buffer.from(text)], 1, 53, GROUP);
      sender.setMulticastLoopback(0);
    }
    await world.sleep(100);
    expect(received.sort()).toEqual([
      'member one ::ffff:10.0.0.1',
      'member two ::ffff:10.0.0.1',
      'sender one 127.0.0.1',
    ]);
  }));

it('doubles the size of each buffer within the limits of Linux', () =>
  simulate(1, async (world) => {
    const handle = new UdpHandle();
    handle.bind('0.0.0.0', 0);
    const sizes = [0, 1, 5000, 0, 2 ** 30].map((size) =>
      [true, false].map((isReceived) => handle.bufferSize(size, isReceived, {})),
    );
    expect(sizes).toEqual([
      [212_992, 212_992],
      [2304, 4608],
      [10_000, 10_000],
      [10_000, 10_000],
      [2 ** 23, 2 ** 23],
    ]);
    await world.sleep(1);
  }));

it('binds to the family of the group that it joins, and frees its port when it is closed', () =>
  simulate(1, async (world) => {
    for (const [group, address, family, from] of [
      [GROUP, '0.0.0.0', 'IPv4', '127.0.0.1'],
      ['ff02::1', '::', 'IPv6', '::1'],
    ] as const) {
      const [handle, own] = [new UdpHandle(), { port: 0 }];
      const senders: string[] = [];
      handle.onmessage = (_size, _handle, _data, sender) => senders.push(sender.address);
      expect(handle.addSourceSpecificMembership(from, group)).toBe(0);
      expect(handle.getsockname(own)).toBe(0);
      expect(own).toMatchObject({ address, family });
      handle.setMulticastLoopback(1);
      for (const to of [group, '10.9.9.9']) handle.send6(null, [], 0, own.port, to);
      await world.sleep(1);
      expect(senders).toEqual([from]);
      expect(handle.setMulticastTTL(-2)).toEqual(EINVAL);
      expect(handle.addMembership('::ff')).toEqual(EINVAL);
      expect(handle.addMembership(group, 'name')).toEqual(EINVAL);
      expect(handle.dropMembership('name')).toEqual(EINVAL);
      expect([from, group].map((each) => handle.dropSourceSpecificMembership(from, each))).toEqual([
        EINVAL,
        0,
      ]);
      for (const name of ['recvStart', 'unref', 'ref'] as const) {
        handle[name]();
        expect(handle.hasRef()).toBe(name !== 'unref');
      }
      handle.close();
      expect(new UdpHandle().bind6(address, own.port)).toBe(0);
    }
  }));
