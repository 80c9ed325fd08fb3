import { nodeOf, publicAddressOf, resolvedAddressOf } from '../../../os/tcp/addresses.ts';
import { dnsFailure, hostNotFound } from '../../../os/tcp/failures.ts';
import type { LinuxProcess } from '../linux-process.ts';

/** The results of a lookup, as `overlay/net/names.go` numbers them. */
const [FOUND, UNKNOWN, SERVER_DOWN] = [0, 1, 2];

/** The names that no public name server knows: reserved ones (RFC 6761), those without a domain, and invalid ones. */
const RESERVED_NAME = /(?:^|\.)(?:invalid|test|example)$|[^\w.-]|^[^.]*$/;

/** The host functions of `overlay/net/names.go`. */
export function nameImports({
  memory,
  missing,
  running: { kernel },
}: LinuxProcess): Readonly<Record<string, (...values: number[]) => number | void>> {
  const store = (address: string, into: number): void =>
    memory.slice(into >>> 0, 4).set(address.split('.').map(Number));
  return {
    ownAddress: (into) => store(publicAddressOf(kernel.self), into),
    lookup(pointer, size, into) {
      const name = memory
        .slice(pointer >>> 0, size)
        .toString()
        .toLowerCase()
        .replace(/\.$/, '');
      if (dnsFailure(kernel, name) !== null) return SERVER_DOWN;
      const node = nodeOf(kernel, kernel.nodes.find((each) => each.toLowerCase() === name) ?? name);
      if (node === null) {
        // This records the failure in the trace, with a hint.
        hostNotFound(name, 0);
        if (!RESERVED_NAME.test(name)) missing.add(`the host ${name}`);
        return UNKNOWN;
      }
      store(resolvedAddressOf(name, node), into);
      return FOUND;
    },
  };
}
