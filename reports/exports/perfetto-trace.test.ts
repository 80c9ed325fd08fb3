import { expect, it } from 'vitest';
import { decodeRecorded } from '../page/page-file.ts';
import { ELECTION, PASSED } from '../page/testing/scripted-run.ts';
import { perfettoTrace } from './perfetto-trace.ts';

interface Entry {
  readonly ph: string;
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur: number;
  readonly args: { readonly name?: string; readonly event?: number; readonly effects?: string };
}

function entries(phases: string, track: number): Entry[] {
  const { traceEvents } = JSON.parse(perfettoTrace(decodeRecorded(PASSED, ELECTION))) as {
    traceEvents: Entry[];
  };
  return traceEvents.filter(({ ph, tid }) => phases.includes(ph) && tid === track);
}

it('names a process for the faults, and one with two tracks for each node', () => {
  expect(
    [0, 1, 2].map((track) =>
      entries('M', track)
        .map(({ pid, args }) => `${pid} ${args.name}`)
        .join(),
    ),
  ).toEqual(['0 faults,1 ann,2 bob,3 cem', '1 events,2 events,3 events', '1 state,2 state,3 state']);
});

it('has a slice for each role that lasts, and none while a node is down', () => {
  expect(
    entries('X', 2).map(({ pid, name, ts, dur }) => `${pid} ${name} ${ts / 1000}-${(ts + dur) / 1000}`),
  ).toEqual([
    '1 follower 0-150',
    '1 candidate 150-300',
    '1 leader 300-1000',
    '2 follower 0-400',
    '2 blank 600-1000',
    '3 follower 0-700',
    '3 candidate 700-1000',
  ]);
});

it('has a slice for the time in which each fault was in effect', () => {
  expect(entries('be', 0).map(({ ts }) => ts / 1000)).toEqual([400, 600, 500, 1000]);
});

it('has a slice for each event of a node, and a flow for each message', () => {
  const slices = entries('X', 1).map(({ args }) => args);
  expect(slices.map(({ event }) => event)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 13, 14, 15]);
  expect(slices[0].effects).toBeUndefined();
  expect(slices[5].effects).toBe('sends yes to ann');
  expect(
    entries('sf', 1)
      .map(({ pid, ts }) => `${pid}@${ts / 1000}`)
      .join(' '),
  ).toBe('1@150 2@183 2@183 1@300 2@183 3@350 3@700 2@800 2@800 3@1000');
});
