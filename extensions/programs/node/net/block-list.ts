import { isIPv6 } from 'node:net';
import type { BlockList } from 'node:net';
import { NODE_VERSION } from '../process/version.ts';

/** Whether the option `blockList` of a socket or server has an address. Node 20 does not know that option. */
export function isBlocked(list: BlockList | undefined, address: string): boolean {
  return NODE_VERSION >= 22 && list?.check(address, isIPv6(address) ? 'ipv6' : 'ipv4') === true;
}
