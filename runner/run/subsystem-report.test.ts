import { describe, expect, it } from 'vitest';
import { FailureTimeline, pageRunOf, plainPaint } from '../../reports/index.ts';
import type { FailureContext } from '../../reports/index.ts';
import { chainLines } from '../../reports/terminal/chain-lines.ts';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { Process, ProcessTypes, PropertyFamily, Subsystem, ReportFormatters } from '../../sim/index.ts';
import type { Host } from '../host/host.ts';
import { preparedRun } from './prepared-run.ts';

interface State {
  /** Local time of the last heartbeat; -1 before the first. */
  readonly armedAt: number;
  readonly votes: number;
}

interface Types extends ProcessTypes {
  readonly State: State;
  readonly Message: { readonly kind: string };
  readonly Request: { readonly kind: string };
}

/** Forwards each request to bob, counts votes, restarts its clock at each heartbeat, and gossips all the time. */
const member: Process<Types> = {
  timers: ['gossip'],
  start(_self, _disk, _incarnation, _now, out) {
    out.setTimer(0, SECOND / 4, SECOND / 4);
    return { armedAt: -1, votes: 0 };
  },
  step(state, input, now, out) {
    if (input.kind === 'timer') {
      out.setTimer(0, SECOND / 4, SECOND / 4);
      out.note({ kind: 'gossip' });
    } else if (input.kind === 'request') out.send(1, { kind: input.body.kind });
    else if (input.message.kind === 'vote') return { ...state, votes: state.votes + 1 };
    else return { ...state, armedAt: now };
    return state;
  },
};

const subsystem: Subsystem = {
  includes: ({ kind }: { readonly kind: string }) => kind !== 'gossip',
  timers: [],
  state: ({ armedAt, votes }: State, time) => ({
    clock: armedAt < 0 ? 'none' : time(armedAt),
    votes: String(votes),
  }),
};

/**
 * Bob misses a deadline at 4 s, at the very time of a gossip timer. The deadline counts from his first state
 * change.
 */
const deadline: PropertyFamily<Types> = {
  name: 'deadline',
  properties: [{ id: 'in-time', sentence: 'Bob warns in time.', requirements: [], kind: 'eventually' }],
  monitor(view, report) {
    let start: { since: number; sinceEvent: number } | undefined;
    report.wakeAt(4 * SECOND + 1);
    return {
      onStep(node, _before, after) {
        if (node === 1 && after.armedAt >= 0) start ??= { since: view.now, sinceEvent: view.events };
      },
      onWake() {
        report.violate('in-time', {
          node: 1,
          message: 'No warning.',
          expected: 'one',
          seen: 'none',
          ...start,
        });
      },
    };
  },
};

const oneVote = always<State>('bob counts one vote', (view) => (view.state('bob')?.votes ?? 0) < 2);

const host = { version: '0', codeDigest: '', clock: () => 0 } as Host;

async function explain(
  property: PropertyFamily<ProcessTypes>,
  kinds: readonly string[],
  duplicate: number,
  words: ReportFormatters,
) {
  const system = defineSystem({ nodes: { ann: member, bob: member, cid: member }, properties: [property] });
  const requests = kinds.map((kind, at) => ({ at: (at + 1) * SECOND, node: 'ann', body: { kind } }));
  const generated = system.generate(1);
  const network = { latency: [1_000, 2_000], loss: 0, duplicate, order: 'any' } as const;
  const input = { ...generated, profile: { ...generated.profile, network }, plan: { faults: [], requests } };
  const run = { ...input, scenario: 'test', properties: system.properties, configuration: {}, words };
  const prepared = preparedRun({ ...run, spec: () => system.build(input) }, host);
  const timeline = new FailureTimeline(prepared.vocabulary, prepared.plan);
  const outcome = await prepared.trace(
    () => undefined,
    (event) => {
      timeline.add(event);
    },
    () => Promise.resolve(),
    { records: true },
  );
  const { result, recorded } = outcome;
  if (result.violation === null) throw new Error('nothing is violated');
  const context: FailureContext = timeline.context(result.violation, [], outcome.analysis);
  const page = pageRunOf({ ...prepared, result, files: {}, rerun: null }, context, 'found');
  return { chain: context.chain, page, recorded, result };
}

describe('the chain of a missed deadline', () => {
  it('shows what started and reset the clock, and ends at the node that missed it', async () => {
    const { chain } = await explain(deadline, ['heartbeat', 'heartbeat'], 0, { subsystem: () => subsystem });
    const text = chainLines(chain, plainPaint).join('\n');
    expect(text).toMatch(
      /bob +receives heartbeat from ann; the deadline counts from here\n +· clock: none → 0:01\.00\d\n/,
    );
    expect(text).toMatch(/· clock: 0:01\.00\d → 0:02\.00\d\n/);
    expect(text).toMatch(/State at the violation\n +bob +clock: 0:02\.00\d; votes: 0/);
    expect(text).not.toMatch(/gossip|cid/);
    expect(chain.at(-1)).toMatchObject({ node: 'bob', at: 4 * SECOND + 1, isDeadline: true });
  });

  it('has an entry of its own on the page, which is not an event of the run', async () => {
    const { page, recorded, result } = await explain(deadline, ['heartbeat'], 0, {
      subsystem: () => subsystem,
    });
    expect(page.violation?.event).toBe(result.events + 1);
    expect(recorded?.head.eventCount).toBe(result.events + 1);
    expect(page.steps?.at(-1)?.words).toMatch(/^misses its deadline, 3 s after the clock started/);
    expect(recorded?.head.values).toContain('clock');
  });

  it('also ends with the deadline for a system without subsystems', async () => {
    const { chain } = await explain(deadline, ['heartbeat'], 0, {});
    expect(chain.at(-1)).toMatchObject({ node: 'bob', isDeadline: true });
    expect(chain.map(({ node }) => node)).not.toContain('cid');
  });
});

describe('the chain of a duplicated message', () => {
  it.each<[string, ReportFormatters]>([
    ['with a subsystem', { subsystem: () => subsystem }],
    ['without one', {}],
  ])('shows both copies and marks the second, for a system %s', async (_title, words) => {
    const { chain } = await explain(oneVote, ['vote'], 1, words);
    const received = chain
      .filter(({ node }) => node === 'bob')
      .flatMap((step) => /receives .* from ann/.exec(step.words)?.[0] ?? []);
    expect(received).toEqual(['receives vote from ann', 'receives a duplicate of vote from ann']);
  });

  it('does not mark a message that was sent twice', async () => {
    const { chain } = await explain(oneVote, ['vote', 'vote'], 0, { subsystem: () => subsystem });
    expect(chain.at(-1)).toMatchObject({
      words: 'receives vote from ann',
      changes: [{ name: 'votes', before: '1', after: '2' }],
    });
  });
});
