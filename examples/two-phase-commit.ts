import { always, defineSystem } from 'lockstep';
import type { DefinedSystem, NodeIndex, Process } from 'lockstep';

/*
 * Two-phase commit. A coordinator asks all participants to prepare a transaction, and decides to commit it if all of them
 * vote yes. It has a bug: a participant that has voted yes and hears nothing for a while aborts by itself, although the
 * coordinator may have decided to commit.
 *
 *   npm run sim -- --system examples/two-phase-commit.ts --seeds 1..50
 *
 * To fix the bug, pass `{ impatient: false }` to `twoPhaseCommit` at the end of this file.
 */

type Outcome = 'committed' | 'aborted';
/** The outcome of each transaction as known to one node, indexed by transaction number. */
type Outcomes = readonly (Outcome | 'unknown')[];

function withOutcome(outcomes: Outcomes, transaction: number, outcome: Outcome): Outcomes {
  const next = outcomes.slice();
  while (next.length < transaction) next.push('unknown');
  next[transaction] = outcome;
  return next;
}

type Message =
  | { readonly kind: 'prepare' | 'ask-outcome'; readonly transaction: number }
  | { readonly kind: 'vote'; readonly transaction: number; readonly yes: boolean }
  | { readonly kind: 'outcome'; readonly transaction: number; readonly outcome: Outcome };

/** The coordinator's response to a client. */
interface Answer {
  readonly kind: 'answer';
  readonly transaction: number;
  readonly outcome: Outcome;
}

/** The transaction that the coordinator collects votes for. */
interface Voting {
  readonly request: number;
  readonly yes: readonly NodeIndex[];
}

interface Coordinator {
  readonly State: { readonly next: number; readonly outcomes: Outcomes; readonly voting: Voting | null };
  readonly Durable: { readonly next: number; readonly outcomes: Outcomes };
  readonly Message: Message;
  readonly Request: { readonly kind: 'begin' };
  readonly Response: Answer;
  readonly Note: never;
}

interface Participant {
  /** `prepared` is the transaction that this node voted yes for and whose outcome it does not know. */
  readonly State: { readonly outcomes: Outcomes; readonly prepared: number | null };
  readonly Durable: Participant['State'];
  readonly Message: Message;
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

interface Client {
  readonly State: { readonly outcomes: Outcomes };
  readonly Durable: never;
  readonly Message: Coordinator['Request'] | Answer;
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

const COORDINATOR = 0;
const PARTICIPANTS = [1, 2, 3];

const coordinator: Process<Coordinator> = {
  timers: ['give-up'],
  start(_self, disk, _incarnation, _now, out) {
    if (disk.kind !== 'durable') return { next: 0, outcomes: [], voting: null };
    // Votes are not durable, so abort the transaction that was in progress before the restart.
    const { next, outcomes } = disk.durable;
    const aborted = { next: next + 1, outcomes: withOutcome(outcomes, next, 'aborted') };
    out.save(aborted);
    return { ...aborted, voting: null };
  },
  step(state, input, _now, out) {
    const { next, outcomes, voting } = state;
    const decide = (outcome: Outcome): Coordinator['State'] => {
      const decided = { next: next + 1, outcomes: withOutcome(outcomes, next, outcome) };
      out.save(decided); // no participant learns it before the decision is durable
      for (const to of PARTICIPANTS) out.send(to, { kind: 'outcome', transaction: next, outcome });
      if (voting !== null) out.respond(voting.request, { kind: 'answer', transaction: next, outcome });
      return { ...decided, voting: null };
    };
    if (input.kind === 'timer') return voting === null ? state : decide('aborted');
    if (input.kind === 'request') {
      if (voting !== null) return state;
      for (const to of PARTICIPANTS) out.send(to, { kind: 'prepare', transaction: next });
      out.setTimer('give-up', '1s', '1s');
      return { ...state, voting: { request: input.id, yes: [] } };
    }
    const { from, message } = input;
    if (message.kind === 'ask-outcome') {
      const { transaction } = message;
      const outcome = outcomes[transaction] ?? 'unknown';
      if (outcome !== 'unknown') out.send(from, { kind: 'outcome', transaction, outcome });
      return state;
    }
    if (message.kind !== 'vote' || message.transaction !== next || voting === null) return state;
    if (!message.yes) return decide('aborted');
    const yes = [...new Set([...voting.yes, from])];
    return yes.length === PARTICIPANTS.length
      ? decide('committed')
      : { ...state, voting: { ...voting, yes } };
  },
};

function participant(impatient: boolean): Process<Participant> {
  return {
    timers: ['outcome-missing'],
    start(_self, disk, _incarnation, _now, out) {
      if (disk.kind !== 'durable') return { outcomes: [], prepared: null };
      if (disk.durable.prepared !== null) out.setTimer('outcome-missing', '1s', '2s');
      return disk.durable;
    },
    step(state, input, _now, out) {
      const { outcomes, prepared } = state;
      const keep = (next: Participant['State']): Participant['State'] => {
        out.save(next);
        return next;
      };
      if (input.kind === 'timer') {
        if (prepared === null) return state;
        // The bug: after voting yes, a participant must not decide the outcome without the coordinator.
        if (impatient) return keep({ outcomes: withOutcome(outcomes, prepared, 'aborted'), prepared: null });
        out.send(COORDINATOR, { kind: 'ask-outcome', transaction: prepared });
        out.setTimer('outcome-missing', '1s', '2s');
        return state;
      }
      if (input.kind !== 'receive') return state;
      const { message } = input;
      const { transaction } = message;
      if ((outcomes[transaction] ?? 'unknown') !== 'unknown') return state;
      if (message.kind === 'outcome') {
        const known = withOutcome(outcomes, transaction, message.outcome);
        return keep({ outcomes: known, prepared: prepared === transaction ? null : prepared });
      }
      if (message.kind !== 'prepare') return state;
      // Prepare one transaction at a time. Vote no on any other, which aborts it locally.
      const yes = prepared === null || prepared === transaction;
      const next = yes
        ? keep({ outcomes, prepared: transaction })
        : keep({ outcomes: withOutcome(outcomes, transaction, 'aborted'), prepared });
      out.send(COORDINATOR, { kind: 'vote', transaction, yes });
      if (yes) out.setTimer('outcome-missing', '1s', '2s');
      return next;
    },
  };
}

const client: Process<Client> = {
  timers: ['begin'],
  start(_self, _disk, _incarnation, _now, out) {
    out.setTimer('begin', '0s', '1s');
    return { outcomes: [] };
  },
  step(state, input, _now, out) {
    if (input.kind === 'timer') {
      out.send(COORDINATOR, { kind: 'begin' });
      out.setTimer('begin', '100ms', '1s');
    }
    if (input.kind !== 'receive' || input.message.kind !== 'answer') return state;
    const { transaction, outcome } = input.message;
    return { outcomes: withOutcome(state.outcomes, transaction, outcome) };
  },
};

/** Returns the two-phase commit system. It has the bug if `impatient` is true. */
export function twoPhaseCommit({ impatient }: { readonly impatient: boolean }): DefinedSystem {
  const shop = participant(impatient);
  return defineSystem({
    nodes: {
      coordinator,
      bank: shop,
      stock: shop,
      delivery: shop,
      client: { process: client, group: 'client' },
    },
    words: {
      label(state: Coordinator['State'] | Participant['State'] | Client['State']) {
        if ('voting' in state && state.voting !== null) return 'collecting votes';
        if ('prepared' in state && state.prepared !== null) return 'prepared';
        return state.outcomes.at(-1);
      },
    },
    properties: [
      always<Client['State']>('all nodes agree on the outcome of a transaction', (world) => {
        const first: { readonly node: string; readonly outcome: Outcome }[] = [];
        for (const node of world.nodes) {
          for (const [transaction, outcome] of (world.state(node)?.outcomes ?? []).entries()) {
            if (outcome === 'unknown') continue;
            const other = (first[transaction] ??= { node, outcome });
            if (other.outcome === outcome) continue;
            const seen = `transaction ${transaction} is ${other.outcome} at ${other.node}, ${outcome} at ${node}`;
            return { nodes: [other.node, node], seen };
          }
        }
        return true;
      }),
    ],
  });
}

/** The system that `--system examples/two-phase-commit.ts` runs. */
export default twoPhaseCommit({ impatient: true });
