import { MILLISECOND, SECOND, defineSystem } from 'lockstep';
import type { Process } from 'lockstep';

interface Vote {
  readonly term: number;
  readonly choice: number | null;
}

interface Types {
  State: Vote & { readonly self: number; readonly role: 'follower' | 'candidate' | 'leader' };
  Durable: Vote;
  Message: { readonly kind: 'request' | 'vote' | 'heartbeat'; readonly term: number };
  Request: never;
  Response: never;
  Note: never;
}

const NAMES = ['a', 'b', 'c'];

/** Three members that elect a leader. The bug: unless `savesChoice`, a member forgets its vote in a crash. */
export function voters(savesChoice: boolean) {
  const member: Process<Types> = {
    timers: ['election'],
    start(self, disk, _incarnation, _now, out) {
      out.setTimer('election', 300 * MILLISECOND, 600 * MILLISECOND);
      return { self, role: 'follower', ...(disk.kind === 'durable' ? disk.durable : { term: 0, choice: null }) };
    },
    step(state, input, _now, out) {
      const { self } = state;
      const broadcast = (message: Types['Message']): void => {
        for (const node of NAMES.keys()) if (node !== self) out.send(node, message);
      };
      const vote = (term: number, choice: number): Vote => {
        out.save({ term, choice: savesChoice ? choice : null });
        out.setTimer('election', 300 * MILLISECOND, 600 * MILLISECOND);
        return { term, choice };
      };
      const lead = (): Types['State'] => {
        broadcast({ kind: 'heartbeat', term: state.term });
        out.setTimer('election', 100 * MILLISECOND, 100 * MILLISECOND);
        return { ...state, role: 'leader' };
      };
      if (input.kind === 'timer') {
        if (state.role === 'leader') return lead();
        const own = vote(state.term + 1, self);
        broadcast({ kind: 'request', term: own.term });
        return { ...own, self, role: 'candidate' };
      }
      if (input.kind !== 'receive' || input.message.term < state.term) return state;
      const { kind, term } = input.message;
      if (kind === 'vote') return state.role === 'candidate' ? lead() : state;
      const choice = (term === state.term ? state.choice : null) ?? input.from;
      if (kind === 'request' && choice !== input.from) return state;
      const given = vote(term, choice);
      if (kind === 'request') out.send(input.from, { kind: 'vote', term });
      return { ...given, self, role: 'follower' };
    },
  };
  return defineSystem({
    nodes: { a: member, b: member, c: member },
    consensus: {
      role: (state) => state.role,
      term: (state) => state.term,
      vote: (state) => NAMES[state.choice ?? -1] ?? null,
    },
    network: { latency: '5ms..20ms' },
    duration: 10 * SECOND,
    properties: [],
  });
}

export default voters(true);
