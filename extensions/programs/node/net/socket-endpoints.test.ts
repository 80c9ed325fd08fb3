import { expect, it } from 'vitest';
import type { Connection } from '../../os/tcp/connection.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import { endpointsOf } from './socket-endpoints.ts';

const [SELF, OTHER] = [2, 4];
const kernel = { self: SELF, host: { has: (node: number) => node === SELF } } as Kernel;

it.each([
  ['client', OTHER, '10.0.0.5', '10.0.0.3 IPv4 40000', '10.0.0.5 IPv4 80'],
  ['client', OTHER, '127.0.0.1', '10.0.0.3 IPv4 40000', '10.0.0.5 IPv4 80'],
  ['client', OTHER, '::1', '::ffff:10.0.0.3 IPv6 40000', '::ffff:10.0.0.5 IPv6 80'],
  ['client', SELF, '::', '::1 IPv6 40000', '::1 IPv6 80'],
  ['client', SELF, '127.0.0.2', '127.0.0.1 IPv4 40000', '127.0.0.2 IPv4 80'],
  ['server', SELF, '127.0.0.2', '127.0.0.2 IPv4 80', '127.0.0.1 IPv4 40000'],
  ['server', SELF, undefined, '127.0.0.1 IPv4 80', '127.0.0.1 IPv4 40000'],
  ['server', SELF, '::1', '::1 IPv6 80', '::1 IPv6 40000'],
  ['server', SELF, '::', '::ffff:127.0.0.1 IPv6 80', '::ffff:127.0.0.1 IPv6 40000'],
])(
  'gives a %s with the peer %i and the server address %s its endpoints',
  (side, node, server, ...expected) => {
    const { own, peer } = endpointsOf(
      kernel,
      { side, peer: node, port: 80, sender: 40_000 } as Connection,
      server,
    );
    expect([own, peer].map((end) => Object.values(end).join(' '))).toEqual(expected);
  },
);
