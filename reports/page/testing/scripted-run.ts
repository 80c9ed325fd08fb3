import type { ProcessTypes, ReportFormatters, WorldView } from '../../../sim/index.ts';
import { withCauses } from '../../failure/missing-causes.ts';
import type { PageRun, PageStep, PageViolation } from '../page-data.ts';
import { RunRecorder } from '../run-recorder.ts';
import type { RecordedRun } from '../run-recorder.ts';

/** A trace event without its number. */
export interface ScriptedEvent {
  readonly [field: string]: unknown;
  readonly ms: number;
  readonly e: string;
  /** The states that the event changes, by node. A node without a state is down. */
  readonly states?: Readonly<Record<string, unknown>>;
  /** The nodes that are paused from this event on. */
  readonly paused?: readonly string[];
}

const NODES = ['ann', 'bob', 'cem'];

/** Records a hand-written run of the nodes ann, bob and cem. */
export function record(events: readonly ScriptedEvent[], formatters: ReportFormatters = {}): RecordedRun {
  const current: Record<string, unknown> = {};
  let pausedNodes: readonly string[] = [];
  const name = (node: number): string => NODES[node] ?? '';
  const view = {
    nodeCount: NODES.length,
    conditionVersion: 0,
    name,
    isMember: (_: number): boolean => true,
    localClock: (_: number): number => 0,
    state: (node: number) => current[name(node)],
    isUp: (node: number) => current[name(node)] !== undefined,
    isPaused: (node: number) => pausedNodes.includes(name(node)),
  };
  const recorder = new RunRecorder(formatters);
  recorder.hasMessageFields = true;
  recorder.watch(view as WorldView<ProcessTypes>, { wakeAt: () => undefined });
  const traced = [
    ...withCauses(
      events.map(({ ms, states: _, paused: __, ...event }, at) => ({
        ...event,
        n: at + 1,
        t: Math.round(ms * 1000),
      })),
    ),
  ];
  traced.forEach((event, index) => {
    const { states, paused } = events[index] ?? {};
    Object.assign(current, states);
    pausedNodes = paused ?? pausedNodes;
    if (states !== undefined || paused !== undefined) view.conditionVersion += 1;
    recorder.event(event);
  });
  return recorder.finish();
}

/** Returns the effect of sending a message. */
export const send = (to: string, message: string, fate = 'sent'): object => ({ send: to, message, fate });

/** Returns a timer event. */
export const tick = (ms: number, node = 'ann', fields: object = {}): ScriptedEvent => ({
  ms,
  e: 'timer',
  node,
  timer: 'tick',
  ...fields,
});

/** Returns the delivery of a message. */
export const deliver = (
  ms: number,
  from: string,
  node: string,
  message: string,
  fields: object = {},
): ScriptedEvent => ({ ms, e: 'deliver', from, node, message, ...fields });

/** Returns the state of a node in an election. */
export const member = (role: string, term: number): { role: string; term: number } => ({ role, term });

/** The formatters for {@link member} states. The message `ack` is routine, and the note `is alone` is a warning. */
export const FORMATTERS: ReportFormatters = {
  state: ({ role, term }: ReturnType<typeof member>) => ({ role, term: String(term) }),
  operator: ({ role, term }: ReturnType<typeof member>) =>
    role === 'candidate' ? { health: 'unknown' } : { health: 'ok', cluster: { [role]: `term ${term}` } },
  isRoutine: (message) => message === 'ack',
  note: String,
  mark: (note) => (note === 'is alone' ? 'warning' : undefined),
};

/** A run of one second, in which ann and then cem become the leader of term 2. */
export const ELECTION = record(
  [
    /* 1 to 3 */ ...NODES.map((node) => ({
      ms: 0,
      e: 'start',
      node,
      disk: 'durable',
      states: { [node]: member('follower', 1) },
    })),
    /* 4 */ tick(100, 'ann', { effects: [{ save: 50_000 }] }),
    /* 5 */ {
      ms: 150,
      e: 'durable',
      node: 'ann',
      effects: [send('bob', 'vote'), send('cem', 'vote', 'lost')],
      states: { ann: member('candidate', 2) },
    },
    /* 6 */ deliver(183, 'ann', 'bob', 'vote', {
      effects: [send('ann', 'yes'), send('cem', 'ack')],
      states: { bob: member('follower', 2) },
    }),
    /* 7 */ deliver(300, 'bob', 'ann', 'yes', { states: { ann: member('leader', 2) } }),
    /* 8 */ deliver(350, 'bob', 'cem', 'ack'),
    /* 9 */ {
      ms: 400,
      e: 'fault',
      fault: { kind: 'crash', node: 'bob' },
      effects: [{ down: 'bob', reason: null }],
      states: { bob: undefined },
    },
    /* 10 */ { ms: 450, e: 'drop', node: 'bob', from: 'ann', why: 'down' },
    /* 11 */ { ms: 500, e: 'fault', fault: { kind: 'pause', node: 'ann', for: 900_000 }, paused: ['ann'] },
    /* 12 */ { ms: 600, e: 'start', node: 'bob', disk: 'empty', states: { bob: member('blank', 0) } },
    /* 13 */ tick(700, 'cem', {
      effects: [{ note: 'is alone' }, send('ann', 'vote', 'lost'), send('bob', 'vote')],
      states: { cem: member('candidate', 2) },
    }),
    /* 14 */ deliver(800, 'cem', 'bob', 'vote', {
      effects: [{ save: 0 }, send('cem', 'yes')],
      states: { bob: member('blank', 2) },
    }),
    /* 15 */ deliver(1000, 'bob', 'cem', 'yes', { states: { cem: member('leader', 2) } }),
  ],
  FORMATTERS,
);

/** The metadata of a passing run. */
export const PASSED: PageRun = {
  role: 'found',
  scenario: 'election',
  seed: 7,
  verdict: 'passed',
  hash: '',
  virtualMicros: 1_000_000,
  faultCount: 2,
  requestCount: 0,
  violation: null,
  steps: [],
  checklist: [],
  rerun: null,
  replay: null,
};

/** Returns a step of a causal chain. A step without a node is a fault. */
export function stepAt(event: number, node: string | null, words = `takes step ${event}`): PageStep {
  return { event, at: event * 1000, node, isFault: node === null, words, changes: [] };
}

/** Returns the metadata of a run that fails at the last event of this chain. */
export function failedAt(steps: readonly PageStep[], violation: Partial<PageViolation> = {}): PageRun {
  return {
    ...PASSED,
    verdict: 'violated',
    steps,
    rerun: 'lockstep --seed 7',
    violation: {
      property: 'one-leader',
      sentence: 'A term has one leader.',
      message: 'Term 2 has two leaders.',
      expected: 'only ann leads',
      seen: 'cem leads too',
      nodes: ['cem', 'ann'],
      event: steps.at(-1)?.event ?? 0,
      waitingFor: null,
      ...violation,
    },
  };
}
