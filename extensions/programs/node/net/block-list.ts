import { isIPv6 } from 'node:net';
import type { BlockList } from 'node:net';

/** Whether the option `blockList` of a socket or server has an address. */
export function isBlocked(list: BlockList | undefined, address: string): boolean {
  return list?.check(address, isIPv6(address) ? 'ipv6' : 'ipv4') === true;
}
