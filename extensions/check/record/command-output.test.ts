import { expect, it } from 'vitest';
import { lastLines, lineByLine } from './command-output.ts';

it('shows the same lines wherever the output is split', () => {
  const output = '  \u001B[32mone\u001B[0m \r\n\ntwo\nunfinished';
  for (let at = 0; at <= output.length; at += 1) {
    const lines: string[] = [];
    const take = lineByLine((line) => void lines.push(line));
    take(output.slice(0, at));
    take(output.slice(at));
    expect(lines).toEqual(['│   one', '│ two']);
  }
});

it('keeps the last 25 lines that are neither blank nor stack frames', () => {
  const lines = Array.from({ length: 30 }, (_, at) => `failed at step ${at}`);
  expect(lastLines(lines.join('\n \n    at main\n'))).toEqual(lines.slice(5).map((line) => `  ${line}`));
});
