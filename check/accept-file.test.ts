import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../programs/testing/temporary-project.ts';
import { addToAcceptFile, readAcceptFile } from './accept-file.ts';

const IDS = ['race POST /orders (items)', "crash (Error: it's # 1)"];

it.each([{}, { 'check.yaml': '' }, { 'check.yaml': 'accept:\n' }])(
  'reads back the ids that it adds to %j',
  (files) => {
    const directory = temporaryProject(files);
    expect(readAcceptFile('check.yaml', directory)).toEqual({
      accept: [],
      ignore: [],
      prefix: null,
      requiresComplete: false,
    });
    addToAcceptFile('check.yaml', directory, IDS);
    expect(readAcceptFile('check.yaml', directory)).toEqual({
      accept: IDS,
      ignore: [],
      prefix: null,
      requiresComplete: false,
    });
  },
);

it('keeps comments and earlier entries', () => {
  const text = 'ignore:\n  - views # a counter\naccept:\n  - old\n';
  const directory = temporaryProject({ 'check.yaml': text });
  addToAcceptFile('check.yaml', directory, ['new']);
  expect(readFileSync(join(directory, 'check.yaml'), 'utf8')).toBe(`${text}  - new\n`);
});

it.each([
  ['acept: []', "unknown key 'acept'"],
  ['accept: all', 'accept must be a list of strings'],
  ['accept:\n  - crash (Error: x)', 'put quotes around'],
  ['prefix: api', 'prefix must be a path'],
  ['- a', 'it must be a map'],
  ['accept: [', 'Flow sequence'],
])('refuses %j', (text, message) => {
  expect(() => readAcceptFile('check.yaml', temporaryProject({ 'check.yaml': text }))).toThrow(message);
});
