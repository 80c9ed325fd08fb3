import { MILLISECOND } from 'lockstep';
import type { NodeIndex, Outbox, Process } from 'lockstep';
import { REPLICAS } from './replica.ts';
import type { Operation, Reply } from './replica.ts';

/** The state of a client, which has at most one outstanding request. */
export interface Client {
  readonly self: NodeIndex;
  readonly request: number;
  readonly isWaiting: boolean;
}

interface Types {
  readonly State: Client;
  readonly Durable: never;
  readonly Message: (Operation & { readonly kind: 'request' }) | Reply;
  readonly Request: 'write';
  readonly Response: never;
  readonly Note: never;
}

/** Sends the current request to all replicas. Only the primary handles it. */
function ask(state: Client, out: Outbox<Types>): Client {
  for (let to = 0; to < REPLICAS; to += 1)
    out.send(to, { kind: 'request', client: state.self, request: state.request });
  out.setTimer('retry', 300 * MILLISECOND, 300 * MILLISECOND);
  return state;
}

/** The process of a client. */
export const client: Process<Types> = {
  timers: ['retry'],
  start: (self) => ({ self, request: 0, isWaiting: false }),
  step(state, input, _now, out) {
    if (input.kind === 'timer') return ask(state, out);
    if (input.kind === 'request')
      return state.isWaiting ? state : ask({ ...state, request: state.request + 1, isWaiting: true }, out);
    if (input.message.request !== state.request) return state;
    out.clearTimer('retry');
    return { ...state, isWaiting: false };
  },
};
