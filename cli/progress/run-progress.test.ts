import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import type { Meter } from '../../runner/host/progress.ts';
import type { RunPosition } from '../../runner/host/slices.ts';
import { Sandbox } from '../testing/sandbox.ts';
import { runProgress } from './run-progress.ts';

/** The display of a run on a terminal of 80 columns, whose clock is set by hand. */
function displayed(quiet = false): {
  progress: Meter<RunPosition>;
  at: (ms: number) => void;
  written: () => string;
} {
  const stream = Object.assign(new PassThrough(), { isTTY: true, columns: 80 });
  const sandbox = new Sandbox();
  sandbox.remove();
  let now = 0;
  const plain = sandbox.host();
  const stderr = { isTerminal: true, stream, write: (text: string) => void stream.write(text) };
  const host = { ...plain, stderr, clock: () => now };
  return {
    progress: runProgress('chaos, seed 3', { quiet }, host),
    at: (ms) => {
      now = ms;
    },
    written: () => (stream.read(stream.readableLength) as Buffer | null)?.toString() ?? '',
  };
}

const minutes = (count: number): number => count * 60_000_000;

it('shows the progress and time left of a long run, and restarts the estimate when the run is repeated', () => {
  const { progress, at, written } = displayed();
  at(5_000);
  progress.update({ now: 1, events: 1, share: 0.001 });
  at(5_900);
  progress.update({ now: minutes(1), events: 9, share: 0.1 });
  expect(written()).toBe('');
  at(15_000);
  progress.update({ now: minutes(2), events: 99, share: 0.2 });
  expect(written()).toContain('chaos, seed 3, 2 min of virtual time, 40 s left');
  progress.update({ now: 1, events: 1, share: 0.001 });
  at(17_000);
  progress.update({ now: minutes(5), events: 99, share: 0.5 });
  progress.end();
  expect(written()).toContain('chaos, seed 3, 5 min of virtual time, 2 s left');
});

it('shows no progress with --quiet', () => {
  const { progress, at, written } = displayed(true);
  progress.update({ now: 1, events: 1, share: 0.001 });
  at(15_000);
  progress.update({ now: minutes(2), events: 99, share: 0.2 });
  progress.end();
  expect(written()).toBe('');
});
