/** The address of a view's name server, which knows no name. */
export const NAME_SERVER = '127.77.1.53';

/** What the programs in a view, in any language, have tried to reach without success. */
export interface Refusals {
  /** The local TCP ports that have never accepted a connection. A port that a test has waited for is not among them. */
  readonly ports: readonly number[];
  /** The host names that they have looked up. */
  readonly hosts: readonly string[];
  /** Whether one has used the IP address of another machine. The kernel only counts those. */
  readonly hasUnrouted: boolean;
}

/**
 * The part of the keeper that defines `refusals()`. The launcher's taps deliver each reply to a SYN, and a closed port
 * replies with a reset whose sequence number is 0. The name server refuses each query, after noting those of the types A
 * and AAAA.
 */
export const REFUSAL_WATCH = String.raw`
const [refused, accepted, hosts, packet] = [new Set(), new Set(), new Set(), Buffer.alloc(64)];
const attempt = (action) => { try { return action(); } catch {} };
const taps = [[100, 20], [101, 20], [102, 0], [103, 0]].filter(([file]) => attempt(() => fs.fstatSync(file)));
const drain = () => {
  for (const [file, at] of taps)
    while (attempt(() => fs.readSync(file, packet)))
      if (file % 2 === 1) accepted.add(packet.readUInt16BE(at));
      else if (packet.readUInt32BE(at + 4) === 0) refused.add(packet.readUInt16BE(at));
};
setInterval(drain, 100);
const names = require('node:dgram').createSocket('udp4').on('error', () => {}).on('message', (query, from) => {
  const labels = [];
  let at = 12;
  for (; query[at]; at += query[at] + 1) labels.push(query.toString('latin1', at + 1, at + 1 + query[at]));
  if ([1, 28].includes(query[at + 2])) hosts.add(labels.join('.').toLowerCase());
  [query[2], query[3]] = [query[2] | 0x80, 0x85];
  names.send(query, from.port, from.address);
}).bind(53, '${NAME_SERVER}');
const refusals = () => {
  drain();
  const table = (name) => attempt(() => fs.readFileSync('/proc/net/' + name, 'utf8')) ?? '';
  const [columns = [], counts = []] = table('snmp').split('\n').map((line) => line.split(' '));
  const own = require('node:os').hostname().toLowerCase();
  return {
    ports: [...refused.difference(accepted)],
    hosts: [...hosts].filter((name) => /^[\w.-]+$/.test(name) && !(name + '.').startsWith(own + '.')),
    hasUnrouted: counts[columns.indexOf('OutNoRoutes')] > 0 || /^Ip6OutNoRoutes\s+[1-9]/m.test(table('snmp6')),
  };
};`;
