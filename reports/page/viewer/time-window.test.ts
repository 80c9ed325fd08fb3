import { expect, it } from 'vitest';
import type { DecodedRun } from '../decoded-run.ts';
import { decodeRecorded } from '../page-file.ts';
import { PASSED, failedAt, stepAt, record, tick } from '../testing/scripted-run.ts';
import { firstWindow, formatTick, panWindow, revealTime, ticksIn, zoomWindow } from './time-window.ts';

/** Returns a run with an event in each millisecond. */
const runOf = (length: number, run = PASSED): DecodedRun =>
  decodeRecorded(run, record(Array.from({ length }, (_, index) => tick(index + 1))));

const RUN = runOf(200);
const WINDOW = { from: 10_000, to: 20_000 };

it('starts with the last 160 events of a failed run, and with all of a passing one without faults', () => {
  expect(firstWindow(runOf(200, failedAt([stepAt(200, 'cem')])))).toEqual({ from: 40_000, to: 206_400 });
  expect(firstWindow(runOf(160, failedAt([stepAt(160, 'cem')])))).toEqual({ from: -1_600, to: 163_200 });
  expect(firstWindow(RUN)).toEqual({ from: -2_000, to: 204_000 });
});

it('starts with the part of a passing run from its first fault to the end of its story', () => {
  const line = { event: 1, isFault: false, text: '' };
  const lines = [
    { ...line, at: 150_000, nodes: ['ann'] },
    { ...line, at: 200_000, nodes: [] },
  ];
  const faultSpans = [{ from: 50_000, until: 60_000 }];
  expect(firstWindow({ ...RUN, faultSpans, story: { lines, omitted: [] } })).toEqual({
    from: 40_000,
    to: 160_000,
  });
});

it('keeps the window within the run, and at least 10 µs wide', () => {
  expect(panWindow(RUN, WINDOW, -1e6)).toEqual({ from: -2_000, to: 8_000 });
  expect(panWindow(RUN, WINDOW, 1e6)).toEqual({ from: 194_000, to: 204_000 });
  expect(zoomWindow(RUN, WINDOW, 1e-9, 12_000)).toEqual({ from: 11_998, to: 12_008 });
});

it.each([
  [10_199, 5_199],
  [10_200, 10_000],
  [19_800, 10_000],
  [19_801, 14_801],
])('centres a time only if it is at the edge: %i', (at, from) => {
  expect(revealTime(RUN, WINDOW, at)).toEqual({ from, to: from + 10_000 });
});

it.each([
  [3, 9, '0:00.000004 0:00.000006 0:00.000008'],
  [-6_000, 9_000, '0:00.000 0:00.005'],
  [50e6, 70e6, '0:50.0 1:00.0 1:10.0'],
  [50e6, 130e6, '1:00 1:30 2:00'],
  [0, 1_300e6, '0:00 10:00 20:00'],
])('labels the axis from %i to %i µs with round times', (from, to, labels) => {
  expect(
    ticksIn({ from, to }, 3)
      .map((at) => formatTick(at, { from, to }))
      .join(' '),
  ).toBe(labels);
});
