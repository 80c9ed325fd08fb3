import type { Bound, Protocol } from '../../os/tcp/bindings.ts';
import { program } from '../../runtime/current.ts';
import { unsupported } from '../unsupported/unsupported.ts';

/** Ends the run if a socket could not be bound to an address that Linux would let it share with its holders. */
export function refuseSharing(wanted: Bound, protocol: Protocol): void {
  const holders = program().kernel.ports.holdersOf(wanted, protocol);
  if (![wanted, ...holders].every(({ isShared }) => isShared === true)) return;
  const what = `a second ${protocol.toUpperCase()} socket on the shared port ${wanted.port}`;
  unsupported(what, 'Give each socket its own port, or each program its own machine.', refuseSharing);
}
