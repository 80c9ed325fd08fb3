import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { writeExperiment } from './proof.ts';

it('writes a value on one line if it has at most 120 characters with its indentation', () => {
  const directory = temporaryProject({ 'system.ts': '' });
  const text = 'x'.repeat(114);
  const data = { fits: [text], absent: undefined, breaks: [`${text}x`], long: text + text };
  writeExperiment('a.ts', 'system.ts', data, { directory });
  expect(readFileSync(join(directory, 'a.ts'), 'utf8').split('experiment(system, ')[1]).toBe(`{
  "fits": ["${text}"],
  "breaks": [
    "${text}x"
  ],
  "long": "${text}${text}"
});
`);
});
