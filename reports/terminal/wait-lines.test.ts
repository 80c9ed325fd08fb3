import { expect, it } from 'vitest';
import type { WaitClue } from '../failure/wait-clue.ts';
import { chainLines } from './chain-lines.ts';
import { plainPaint } from './paint.ts';
import { waitLines } from './wait-lines.ts';

const lineAt = (line: number) => ({ file: 'a.ts', line, inFunction: 'onJob', action: 'reads job.id' });
const CLUES: readonly WaitClue[] = [
  {
    title: 'Where it ended',
    entries: [
      { at: 0, node: 'a', text: 'job: no effect', line: lineAt(1) },
      { at: 0, node: 'client', text: 'ack: no effect' },
    ],
  },
  { title: 'Rare code', entries: [2, 3].map((line) => ({ at: 0, node: 'a', line: lineAt(line) })) },
];

it('keeps the clues apart, each under its title', () => {
  expect(waitLines(CLUES, plainPaint)).toEqual([
    '',
    '  Where it ended',
    '  0:00.000000  a       job: no effect',
    '    a.ts:1  onJob() reads job.id',
    '  0:00.000000  client  ack: no effect',
    '',
    '  Rare code',
    '  0:00.000000  a       a.ts:2  onJob() reads job.id',
    '  0:00.000000  a       a.ts:3  onJob() reads job.id',
  ]);
});

it.each([1, 5, 8, 9, 10])(
  'fits a chain with clues into %i lines, and gives up the first entry last',
  (maxLines) => {
    const lines = chainLines(
      [{ n: 1, at: 0, node: 'a', words: 'is late', waitClues: CLUES }],
      plainPaint,
      maxLines,
    );
    expect({ count: lines.length, hasFirst: lines.join().includes('a.ts:1') }).toEqual({
      count: maxLines,
      hasFirst: maxLines > 1,
    });
  },
);
