import { quoted } from '../diagnostics.ts';
import type { Diagnostics } from '../diagnostics.ts';
import type { Section } from '../sections.ts';
import type { Server } from '../servers.ts';
import { arrivesAt, covers, parseAddress } from './addresses.ts';
import { addressesOf, leadsTo } from './frontends.ts';
import type { Frontend } from './frontends.ts';

/** The max number of addresses at which HAProxy listens. They are compared in pairs. */
const MAX_LISTENERS = 1000;

/** Reports the listeners that take connections which are meant for a backend, or for one of its servers. */
export function checkListeners(
  frontends: readonly Frontend[],
  backend: Section,
  servers: readonly Server[],
  diagnostics: Diagnostics,
): void {
  const listeners = frontends.flatMap((frontend) => {
    const isEntrance = leadsTo(frontend, backend);
    return frontend.binds.flatMap((bind) =>
      addressesOf(bind).map((address) => ({ bind, address, isEntrance })),
    );
  });
  if (listeners.length > MAX_LISTENERS) {
    diagnostics.defect(
      backend.keyword,
      `Lockstep cannot tell whether more than ${MAX_LISTENERS} bound addresses overlap`,
    );
    return;
  }
  for (const { bind, address, isEntrance } of listeners)
    if (isEntrance && listeners.some((other) => !other.isEntrance && covers(address, other.address)))
      diagnostics.defect(
        bind.keyword,
        `another frontend binds ${quoted(bind.address?.text ?? '')} too, and gets some of the clients`,
      );
  for (const { keyword, name, address } of servers) {
    const target = parseAddress(address);
    if (target !== null && listeners.some((listener) => arrivesAt(listener.address, target)))
      diagnostics.defect(
        keyword,
        `the server ${quoted(name)} is no controller: HAProxy itself binds ${quoted(address)}`,
      );
  }
}
