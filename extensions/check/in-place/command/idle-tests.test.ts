import { expect, it } from 'vitest';
import type { ProcessStatus } from '../../agent/messages/messages.ts';
import { IdleTests } from './idle-tests.ts';
import type { CommandSample } from './idle-tests.ts';

const SHELL_AND_NODE = [
  { pid: 1, parent: 0, name: 'sh' },
  { pid: 2, parent: 1, name: 'node' },
];
type Sample = Partial<CommandSample>;

const node = (pending: ProcessStatus['pending'], tests: ProcessStatus['tests'] = 'unknown'): Sample => ({
  statuses: [{ pid: 2, pending, tests }],
});
const child = (name: string): Sample => ({ processes: [...SHELL_AND_NODE, { pid: 3, parent: 2, name }] });

it.each<[string, (second: number) => Sample, number | undefined]>([
  ['only open sockets', () => ({}), 5],
  ['a compiler that waits for input', () => child('esbuild'), 5],
  ['an interval that polls', (second) => node(second % 4 === 0 ? 'work' : 'intervals'), 30],
  ['a minute of work', (second) => node(second <= 60 ? 'work' : 'nothing'), 65],
  ['a blocked event loop', () => ({ statuses: [null] }), undefined],
  ['a test that hangs', () => node('nothing', 'running'), undefined],
  ['an unknown program', () => child('sleep'), undefined],
  ['processes that cannot be listed', () => ({ processes: null }), undefined],
])('finds the second, if any, in which tests with %s have finished', (_name, sampleAt, expected) => {
  const idle = new IdleTests(0);
  const usual = { statuses: [], processes: SHELL_AND_NODE, ...node('nothing') };
  const seconds = Array.from({ length: 100 }, (_, at) => at);
  expect(
    seconds.find((second) => idle.haveFinished({ ...usual, atMs: 1000 * second, ...sampleAt(second) })),
  ).toBe(expected);
});
