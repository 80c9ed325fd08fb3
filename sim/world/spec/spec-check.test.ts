import { expect, it } from 'vitest';
import { specOf } from '../../testing/scripted-run.ts';
import { SpecError, checkSpec } from './spec-check.ts';

function rejectedPath(spec: ReturnType<typeof specOf>) {
  try {
    checkSpec(spec);
    return null;
  } catch (error) {
    if (!(error instanceof SpecError)) throw error;
    return error.path;
  }
}

/** Returns a valid spec in which one value is replaced. */
function specWith(path: string, value: unknown) {
  const spec = specOf({
    sizeOf: () => 1,
    progress: () => 0,
    faults: [
      [0, { kind: 'crash', node: 'a', when: { on: 'send', n: 1 } }],
      [0, { kind: 'slow', target: { from: 'a', to: 'b' }, latency: [1, 2] }],
      [0, { kind: 'partition', groups: [['a'], ['b']] }],
    ],
    requests: [{ at: 0, node: 'a', body: 1 }],
  });
  const keys = path.match(/\w+/g);
  const owner = keys.slice(0, -1).reduce<object>((part, key) => Reflect.get(part, key) as object, spec);
  Reflect.set(owner, keys.at(-1), value);
  return spec;
}

const pair = (min: number, max: number) => [min, max];
const RANGE = { valid: [pair(0, 0), pair(1, 9)], invalid: [pair(2, 1), pair(-1, 1), pair(0, 1.5), 5] };
const SHARE = { valid: [0, 1], invalid: [-0.01, 1.01, NaN] };
const NODE = { valid: ['c', '@leader'], invalid: ['d', 'd@', 3] };
const from = (min: number) => ({ valid: [min, min + 1], invalid: [min - 1, min + 0.5, Infinity] });

it.each(
  Object.entries({
    'system.nodes[2].name': { valid: ['d@'], invalid: ['a', '', 'all', '@d'] },
    'system.nodes': { valid: [], invalid: [[]] },
    'profile.network.latency': RANGE,
    'profile.network.clientLatency': RANGE,
    'profile.network.loss': SHARE,
    'profile.network.duplicate': SHARE,
    'profile.network.bandwidth': { valid: [0.5], invalid: [0, NaN] },
    'profile.disk.latency': RANGE,
    'profile.clocks.driftPpm': { valid: [0, 100_000], invalid: [-1, 0.5, 100_001] },
    'profile.statementLatency': RANGE,
    'profile.handlerLatency': RANGE,
    'profile.ackDelay': from(0),
    'profile.maxOpenCalls': from(1),
    'span.chaos': from(0),
    'span.recovery': from(0),
    'span.maxRecovery': from(0),
    'span.stall': from(1),
    'span.eventsPerSecond': from(1),
    'plan.requests[0].at': from(0),
    'plan.faults[0].at': from(0),
    'plan.faults[0].fault': {
      valid: [{ kind: 'heal', target: 'all' }],
      invalid: [null, 'heal', { kind: 'flood' }],
    },
    'plan.faults[0].fault.node': NODE,
    'plan.faults[0].fault.for': from(1),
    'plan.faults[0].fault.signal': { valid: ['SIGKILL'], invalid: ['SIGNAL'] },
    'plan.faults[0].fault.when.n': from(1),
    'plan.faults[0].fault.when.message': { valid: ['ping'], invalid: ['pang'] },
    'plan.faults[1].fault.target': NODE,
    'plan.faults[1].fault.target.from': NODE,
    'plan.faults[1].fault.target.to': NODE,
    'plan.faults[1].fault.latency': RANGE,
    'plan.faults[2].fault.groups[1]': { valid: [['b', 'c']], invalid: ['b'] },
    'plan.faults[2].fault.groups[1][0]': NODE,
  }),
)('accepts %s up to its limits, and names it beyond them', (path, { valid, invalid }) => {
  const rejected = (values: unknown[]) => values.map((value) => rejectedPath(specWith(path, value)));

  expect(rejected(valid)).toEqual(valid.map(() => null));
  expect(rejected(invalid)).toEqual(invalid.map(() => path));
});

it('rejects a limit that the system cannot measure, and a run that is too long to count', () => {
  expect(rejectedPath(specOf({ network: { bandwidth: 1 } }))).toBe('profile.network.bandwidth');
  expect(rejectedPath(specOf({ stall: 1 }))).toBe('span.stall');
  expect(rejectedPath(specOf({ chaos: 2 ** 52, recovery: 2 ** 52 }))).toBe('span');
});

const when = { on: 'send', n: 1, phase: 'commit' };
const [kill, reset] = [
  { kind: 'crash', signal: 'SIGKILL', when },
  { kind: 'isolate', only: 'connection', when },
];

it.each([
  [kill, null],
  [reset, null],
  [{ kind: 'isolate', only: 'dns' }, null],
  [{ ...kill, stays: 'down' }, '.stays'],
  [{ ...kill, signal: 'SIGTERM' }, '.when.phase'],
  [{ ...kill, when: { ...when, phase: 'x' } }, '.when.phase'],
  [{ kind: 'isolate', when }, '.when.phase'],
  [{ ...reset, for: 1 }, '.for'],
  [{ ...reset, when: { on: 'save', n: 1 } }, '.when'],
  [{ kind: 'suspend', for: 1 }, ''],
  [{ kind: 'cut', link: null }, '.link'],
  [{ kind: 'heal', target: 'x' }, '.target'],
])('checks the combination of fields in %j', (fault, field) => {
  const path = 'plan.faults[0].fault';
  expect(rejectedPath(specWith(path, { node: 'a', ...fault }))).toBe(field === null ? null : path + field);
});

it('rejects an order of events if any node is a program', () => {
  expect(rejectedPath(specOf({ programs: { b: {} }, spec: { order: [] } }))).toBe('order');
});
