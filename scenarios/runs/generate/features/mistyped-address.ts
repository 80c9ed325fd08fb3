import type { NodeRef, Stream } from '../../../../sim/index.ts';

const SCHEMES = ['tcp', 'TLS', 'https', ''];
const PORTS = ['1', '65535', '0', '65536', '123456', '01280', 'x', ''];
const OCTETS = ['10', '1', '0', '255', '256', '01', '1000'];
const IPV6_GROUPS = ['0', '0', '0', '1', 'fe80', 'DB8', '0db8', 'g'];

/**
 * Draws an address that an operator may give for the wrong node, or with a mistake: that of `member`, with some
 * of its parts replaced. The result may be well-formed or not.
 */
export function mistypedAddress(member: NodeRef, stream: Stream): string {
  const scheme = stream.chance(0.85) ? 'tls' : stream.pick(SCHEMES);
  const host = stream.chance(0.25) ? `${member}.lockstep` : anyHost(member, stream);
  const port = stream.chance(0.8) ? '1280' : stream.pick(PORTS);
  return [scheme, host, port].filter((part, index) => part !== '' || index === 1).join(':');
}

function anyHost(member: NodeRef, stream: Stream): string {
  const some = (parts: readonly string[], counts: readonly number[]): string[] =>
    Array.from({ length: stream.pick(counts) }, () => stream.pick(parts));
  switch (stream.pick(['name', 'IPv4', 'IPv6', 'short IPv6'] as const)) {
    case 'name':
      return stream.pick([
        'nowhere.lockstep',
        member.toUpperCase(),
        `${member}.`,
        `${member}_a`,
        '::1',
        '[::1',
        // The longest name has 253 characters.
        `${'a.'.repeat(126)}a`,
        `${'a.'.repeat(126)}aa`,
        '',
      ]);
    case 'IPv4':
      return some(OCTETS, [4, 4, 4, 3]).join('.');
    case 'IPv6':
      return `[${some(IPV6_GROUPS, [8, 8, 7]).join(':')}]`;
    case 'short IPv6':
      return `[${Array.from({ length: stream.pick([2, 2, 2, 3]) }, () => some(IPV6_GROUPS, [0, 1, 1, 2, 4]).join(':')).join('::')}]`;
  }
}
