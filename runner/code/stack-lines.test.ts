import { expect, it } from 'vitest';
import { linesOfStacks } from './stack-lines.ts';

const SAVE = ['raft.(*Raft).save (raft/raft.go:12)', 'main.main (app/main.go:3)'];

it('names the function and line of each step that has a stack, the latest first and each stack once', () => {
  const chain = [1, 2, 3, 4].map((n) => ({ n, at: 10 * n, node: 'a' }));
  const stacks = new Map([
    [1, ['main.main (app/main.go:9)']],
    [2, SAVE],
    [4, SAVE],
  ]);

  expect(linesOfStacks(chain, stacks)).toEqual([
    {
      at: 40,
      node: 'a',
      file: 'raft/raft.go',
      line: 12,
      inFunction: 'raft.(*Raft).save',
      action: 'called by main.main',
      callers: ['main.main (app/main.go:3)'],
    },
    { at: 10, node: 'a', file: 'app/main.go', line: 9, inFunction: 'main.main', action: '', callers: [] },
  ]);
});
