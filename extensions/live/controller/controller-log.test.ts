import { expect, it } from 'vitest';
import { ControllerLog } from './controller-log.ts';

it('a text from another node cannot begin a line or control the terminal', () => {
  const lines: string[] = [];
  const log = new ControllerLog({ nameOf: String, epoch: () => 0 }, (line) => lines.push(line));
  log.note({ kind: 'join-given-up', cluster: 1, node: 2, ticket: 3, found: 'a\n\u001b[2Jb' });
  expect(lines).toEqual([expect.stringContaining(String.raw`found=[a\x0a\x1b[2Jb]`)]);
});
