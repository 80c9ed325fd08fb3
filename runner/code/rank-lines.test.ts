import { expect, it } from 'vitest';
import type { ExecutedLine } from './executed-lines.ts';
import { rankLines } from './rank-lines.ts';
import type { ObservedStep } from './rank-lines.ts';

const effect = (file: string, line = 1): ExecutedLine => ({
  file,
  line,
  action: `sends ${line}`,
  role: 'effect',
});
const step = (...lines: ExecutedLine[]): ObservedStep => ({ at: 0, node: 'a', isEvidence: false, lines });
const SAMPLES = ['x', 'y', 'z'].map((file) => [effect('wrapper'), effect(file)]);
const filesOf = (...steps: ObservedStep[]): string[] => rankLines(steps, SAMPLES).map(({ file }) => file);

it('ranks a mere read above an effect in code that every step runs', () => {
  expect(filesOf(step(effect('wrapper'), { ...effect('helper'), role: 'context' }))).toEqual([
    'helper',
    'wrapper',
  ]);
});

it('ranks the cited step first, and then the latest', () => {
  const cited = { ...step(effect('cited')), isEvidence: true };
  expect(filesOf(cited, step(effect('early')), step(effect('late')))).toEqual(['cited', 'late', 'early']);
});

it('names at most five files and eight lines', () => {
  const files = filesOf(step(...Array.from({ length: 100 }, (_, line) => effect(`file${line % 10}`, line))));
  expect(new Set(files).size).toBe(5);
  expect(files).toHaveLength(8);
});

it('adds further effects to the best line of a file, but no reads and no repeated actions', () => {
  const read = (line: number): ExecutedLine => ({
    ...effect('a', line),
    action: `reads ${line}`,
    role: 'context',
  });
  const lines = [
    effect('b'),
    read(1),
    read(2),
    effect('a', 2),
    effect('a', 3),
    { ...effect('a', 3), line: 4 },
  ];
  expect(rankLines([step(...lines)], SAMPLES).map(({ file, action }) => `${file} ${action}`)).toEqual([
    'a sends 2',
    'a sends 3',
    'b sends 1',
  ]);
});

it('divides the weight of a step among its lines, and does not count steps without any', () => {
  const late = step(effect('a'), effect('b'), effect('c'));
  expect(filesOf(step(effect('early')), step(), late)).toEqual(['early', 'a', 'b', 'c']);
});
