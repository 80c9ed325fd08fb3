import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, defineSystem, run } from '../../../sim/index.ts';
import type { Outbox, Process, ProcessTypes, PropertyFamily } from '../../../sim/index.ts';
import { functionOf } from '../../host/stack-locations.ts';
import { executedLines } from '../executed-lines.ts';
import type { TakenStep } from '../taken-steps.ts';
import { explainWait } from './explain-wait.ts';
import type { Retention } from './thin-steps.ts';

interface State {
  readonly self: number;
  readonly beats: number;
  readonly dropsJobs: boolean;
}

/** What goes wrong in a ring whose nodes pass on a job, and send each other heartbeats. */
interface Ring {
  readonly size: number;
  readonly seed: number;
  /** The node that has the bug. */
  readonly faulty: number;
  readonly bug: 'drops the job' | 'sends it nowhere' | 'forgets its timer' | 'ignores its timer';
  readonly faults?: readonly unknown[];
}

const REQUEST_AT = 4 * SECOND;
const BEAT = 100 * MILLISECOND;

/** The number of heartbeats after which the faulty node misbehaves. */
const GOOD_BEATS = 42;

function nodeOf({ size, faulty, bug }: Ring): Process<ProcessTypes> {
  function onJob(state: State, out: Outbox<ProcessTypes>): void {
    if (state.dropsJobs) return;
    // The node after the last one is down.
    out.send(state.self === faulty && bug === 'sends it nowhere' ? size : state.self + 1, { kind: 'job' });
  }
  function onBeat(state: State, out: Outbox<ProcessTypes>): void {
    const isBroken = state.self === faulty && state.beats >= GOOD_BEATS;
    if (isBroken && bug === 'ignores its timer') return;
    out.send((state.self + 1) % size, { kind: 'heartbeat' });
    if (!isBroken || bug !== 'forgets its timer') out.setTimer(0, BEAT, BEAT);
  }
  return {
    timers: ['beat'],
    start(self, _disk, _incarnation, _now, out): State {
      out.setTimer(0, BEAT, BEAT);
      return { self, beats: 0, dropsJobs: self === faulty && bug === 'drops the job' };
    },
    step(state: State, input, _now, out): State {
      if (input.kind === 'timer') onBeat(state, out);
      else if (input.kind === 'request' || input.message.kind === 'job') onJob(state, out);
      return input.kind === 'timer' ? { ...state, beats: state.beats + 1 } : state;
    },
  };
}

/** A deadline that is always missed, a second after the request. It names the request only if `namesRequest`. */
function deadline(namesRequest: boolean): PropertyFamily<ProcessTypes> {
  return {
    name: 'done',
    properties: [{ id: 'done', sentence: 'The job is done.', requirements: [], kind: 'eventually' }],
    monitor(_view, report) {
      let request: number | undefined;
      report.wakeAt(REQUEST_AT + SECOND);
      const texts = { node: null, message: 'late', expected: 'done', seen: 'not done', since: REQUEST_AT };
      return {
        onRequest: (_node, id) => void (request = id),
        onWake: () => report.violate('done', { ...texts, ...(namesRequest && { request }) }),
      };
    },
  };
}

/** The clues for a ring, by title. Only functions whose names begin with `on` count as code under test. */
async function cluesOf(ring: Ring, namesRequest: boolean, retention?: Retention, since = REQUEST_AT) {
  const names = Array.from({ length: ring.size + 1 }, (_, node) => `n${node}`);
  const nodes = Object.fromEntries(names.map((name) => [name, nodeOf(ring)]));
  const system = defineSystem({ nodes, properties: [deadline(namesRequest)] });
  const generated = system.generate(ring.seed);
  const network = { latency: [MILLISECOND, 5 * MILLISECOND], loss: 0, duplicate: 0, order: 'fifo' } as const;
  const plan = {
    faults: [{ at: 0, fault: { kind: 'crash', node: names.at(-1) } }, ...(ring.faults ?? [])],
    requests: namesRequest ? [{ at: REQUEST_AT, node: 'n0', body: { kind: 'order' } }] : [],
  };
  const spec = () => system.build({ ...generated, profile: { ...generated.profile, network }, plan }, true);
  const { violation } = run(spec());
  const sourceOf = (frame: string) => {
    const inFunction = functionOf(frame) ?? '';
    return inFunction.startsWith('on') ? { file: 'ring.ts', line: inFunction.length, inFunction } : null;
  };
  const linesOf = (step: TakenStep) => executedLines(step, undefined, sourceOf);
  return explainWait(
    { spec: spec(), violation: { ...violation, since }, subsystem: undefined, linesOf },
    () => Promise.resolve(),
    retention,
  );
}

const rings = (...bugs: Ring['bug'][]): fc.Arbitrary<Ring> =>
  fc.integer({ min: 2, max: 5 }).chain((size) =>
    fc.record({
      size: fc.constant(size),
      seed: fc.integer({ min: 1, max: 1_000 }),
      faulty: fc.integer({ min: 0, max: size - 1 }),
      bug: fc.constantFrom(...bugs),
    }),
  );

it('follows a request to the one step at which it has ended, whatever else the nodes do', () =>
  fc.assert(
    fc.property(rings('drops the job', 'sends it nowhere'), async (ring) => {
      const [branches] = await cluesOf(ring, true);
      const isDropped = ring.bug === 'drops the job';
      const outcome = isDropped ? ': no effect' : `: sends job, which n${ring.size} does not receive`;
      expect(branches).toMatchObject({
        title: 'Where the order request to n0 at 0:04.000000 ended',
        entries: [
          {
            node: `n${ring.faulty}`,
            text: expect.stringContaining(outcome) as string,
            line: { inFunction: 'onJob', action: isDropped ? 'reads state.dropsJobs' : 'sends job' },
          },
        ],
      });
    }),
    { seed: 1, numRuns: 12 },
  ));

it('shows the step in which a timer has fired and done nothing, with its function, before the rare code', () =>
  fc.assert(
    fc.property(rings('ignores its timer'), async (ring) => {
      const [first] = await cluesOf(ring, false);
      expect(first?.entries).toMatchObject([
        {
          node: `n${ring.faulty}`,
          text: 'beat timer fires; at other times, that step sends heartbeat',
          line: { inFunction: 'onBeat' },
        },
      ]);
    }),
    { seed: 1, numRuns: 4 },
  ));

it('shows the last step of a timer that would have acted at the deadline, but was not set again', async () => {
  const [first] = await cluesOf(
    { size: 3, seed: 1, faulty: 1, bug: 'forgets its timer' },
    false,
    undefined,
    4_500 * MILLISECOND,
  );
  expect(first?.entries).toMatchObject([
    {
      node: 'n1',
      text: 'beat timer fires, and is not set again; fired at the deadline, it sends heartbeat',
      line: { inFunction: 'onBeat' },
    },
  ]);
});

it('does not blame the timer of a node that is down at the deadline', async () => {
  const faults = [{ at: 4_900 * MILLISECOND, fault: { kind: 'crash', node: 'n1' } }];
  const ring = { size: 3, seed: 1, faulty: 1, bug: 'forgets its timer', faults } as const;
  const clues = await cluesOf(ring, false, undefined, 4_500 * MILLISECOND);
  expect(JSON.stringify(clues)).not.toContain('fired at the deadline');
});

it('does not say that a message is not received if the log has dropped steps after the request', async () => {
  const ring = { size: 3, seed: 1, faulty: 2, bug: 'sends it nowhere' } as const;
  const [branches] = await cluesOf(ring, true, { latest: 4, following: 0, alike: 1 });
  expect(branches.entries).toMatchObject([
    { text: 'order request: sends job to n1; the wait is too long to follow this further' },
  ]);
});

it('does not call code rare whose earlier steps the log has dropped', async () => {
  const healthy = { size: 3, seed: 1, faulty: -1, bug: 'forgets its timer' } as const;
  expect(await cluesOf(healthy, false, { latest: 4, following: 0, alike: 1 })).toEqual([]);
});

it('gives no clue if the nodes go on as before', async () => {
  expect(await cluesOf({ size: 3, seed: 1, faulty: -1, bug: 'forgets its timer' }, false)).toEqual([]);
});

it('points at the code that has run only during the wait, unless another clue already does', async () => {
  const clues = await cluesOf({ size: 3, seed: 1, faulty: 2, bug: 'drops the job' }, true);
  expect(clues.map(({ entries }) => entries.map(({ line }) => line?.inFunction))).toEqual([['onJob']]);
});
