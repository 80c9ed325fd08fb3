import { SECOND, always, defineSystem } from 'lockstep';
import type { Micros, Process, RunFinder, WorldView } from 'lockstep';

/*
 * Nodes elect a leader by majority, with one vote each per term. Scenario files set the number of nodes and the
 * election timeout, and the known bugs show that the property detects real violations.
 *
 *   npm run sim -- --system examples/election/election.ts --seeds 1..50
 *   npm run sim -- --scenario examples/election/scenarios/five.yaml
 *   npm run sim -- mutants --system examples/election/election.ts --seeds 1..50
 */

/** A node's durable state: its current term, and the candidate that it voted for in that term. */
interface Vote {
  readonly term: number;
  readonly choice: number | null;
}

interface Member {
  readonly State: Vote & {
    readonly self: number;
    readonly role: 'follower' | 'candidate' | 'leader';
    /** The nodes that have voted for this node in the current term. */
    readonly voters: readonly number[];
  };
  readonly Durable: Vote;
  readonly Message: { readonly kind: 'ask' | 'vote' | 'lead'; readonly term: number };
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

/** The number of heartbeats that a leader sends per election timeout. */
const BEATS = 4;

function member(members: number, patience: Micros): Process<Member> {
  const toOthers = (self: number, send: (to: number) => void): void => {
    for (let node = 0; node < members; node += 1) if (node !== self) send(node);
  };
  return {
    timers: ['wait', 'beat'],
    start(self, disk, _incarnation, _now, out) {
      out.setTimer('wait', patience, 2 * patience);
      const vote = disk.kind === 'durable' ? disk.durable : { term: 0, choice: null };
      return { ...vote, self, role: 'follower', voters: [] };
    },
    step(state, input, _now, out) {
      const { self } = state;
      const led = (next: Member['State']): Member['State'] => {
        if (next.voters.length * 2 <= members) return next;
        toOthers(self, (to) => out.send(to, { kind: 'lead', term: next.term }));
        out.clearTimer('wait');
        out.setTimer('beat', patience / BEATS, patience / BEATS);
        return { ...next, role: 'leader' };
      };
      if (input.kind === 'request') return state;
      if (input.kind === 'timer') {
        if (input.name === 'beat') return state.role === 'leader' ? led(state) : state;
        const vote = { term: state.term + 1, choice: self };
        out.save(vote);
        out.setTimer('wait', patience, 2 * patience);
        toOthers(self, (to) => out.send(to, { kind: 'ask', term: vote.term }));
        return led({ ...state, ...vote, role: 'candidate', voters: [self] });
      }
      const { from, message } = input;
      if (message.term < state.term) return state;
      const now: Member['State'] =
        message.term > state.term
          ? { self, term: message.term, choice: null, role: 'follower', voters: [] }
          : state;
      if (message.kind === 'vote') {
        const isNew = now.role === 'candidate' && !now.voters.includes(from);
        return isNew ? led({ ...now, voters: [...now.voters, from] }) : now;
      }
      if (message.kind === 'ask' && now.choice !== null && now.choice !== from) return now;
      out.setTimer('wait', patience, 2 * patience);
      if (message.kind === 'lead') return now;
      out.save({ term: now.term, choice: from });
      out.send(from, { kind: 'vote', term: now.term });
      return { ...now, choice: from };
    },
  };
}

const nameOf = (node: number): string => `node${node + 1}`;

/** Finds the longest time without a leader since the last change of a link or a node. */
function leaderless(view: WorldView<Member>, longEnough: Micros): RunFinder {
  let since = 0;
  let longest = 0;
  const look = (): void => {
    const isLed = Array.from({ length: view.nodeCount }, (_, node) => view.state(node)?.role).includes(
      'leader',
    );
    longest = Math.max(longest, view.now - since);
    if (isLed) since = view.now;
  };
  return {
    onStep: look,
    onConditions: () => void (since = view.now),
    onEnd: look,
    found() {
      if (longest < longEnough) return [];
      const text = `no leader for ${(longest / SECOND).toFixed(1)} s`;
      return [{ kind: 'leaderless', text, remedy: 'Make the nodes less patient.', times: longest }];
    },
  };
}

/** The system that `--system examples/election/election.ts` runs. */
export default defineSystem({
  settings: {
    members: { kind: 'count', from: 1, to: 9, default: [3, 5], summary: 'How many nodes vote.' },
    patience: {
      kind: 'duration',
      from: '10ms',
      default: '1s',
      summary: 'How long a node waits for a leader.',
    },
  },
  nodes: ({ members, patience }) =>
    Object.fromEntries(
      Array.from({ length: members }, (_, node) => [nameOf(node), member(members, patience)]),
    ),
  properties: [
    always<Member['State']>('no term has two leaders', (world) => {
      const leaders = world.nodes.filter((name) => world.state(name)?.role === 'leader');
      const terms = leaders.map((name) => world.state(name)?.term);
      const twice = terms.find((term, at) => terms.indexOf(term) !== at);
      if (leaders.length === 0) return null;
      return twice === undefined || { nodes: leaders, seen: `${leaders.join(' and ')} lead term ${twice}` };
    }),
  ],
  words: { label: (state: Member['State']) => `${state.role} in term ${state.term}` },
  findings: (view: WorldView<Member>, { patience }) => leaderless(view, 10 * patience),
  scenarios: './scenarios',
  knownBugs: './bugs',
});
