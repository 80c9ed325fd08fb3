import { balancerProcess } from '../balancer.ts';
import type { BalancerSettings } from '../balancer-settings.ts';

/**
 * Returns the server that the simulated load balancer chooses for each new client. All clients stay
 * connected.
 */
export function simulatedChoices(
  settings: BalancerSettings,
  names: readonly string[],
  clients: readonly number[],
): readonly (string | undefined)[] {
  const chosen: (string | undefined)[] = [];
  const nothing = (): void => undefined;
  const out = {
    send: (to: number) => chosen.push(names[to]),
    save: nothing,
    setTimer: nothing,
    clearTimer: nothing,
    respond: nothing,
    note: nothing,
    halt: nothing,
  };
  const process = balancerProcess({ servers: names.map((_, server) => server), settings }, names);
  let state = process.start(99, { kind: 'blank' }, 1, 0, out);
  for (const from of clients) {
    const message = { kind: 'open-session', tag: 1, client: from } as const;
    state = process.step(state, { kind: 'receive', from, message }, 0, out);
  }
  return chosen;
}
