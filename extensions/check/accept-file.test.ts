import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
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
  ['accept: [{ failure: a }]', "say why 'a' is accepted"],
  ['accept: [{ failure: a, reason: b, until: c }]', "no field 'until'"],
  ['prefix: api', 'prefix must be a path'],
  ['prefix: api/v2', 'prefix must be a path'],
  ['prefix: /api/', 'prefix must be a path'],
  ['prefix: [/api]', 'prefix must be a path'],
  ['requireComplete: 1', 'must be true or false'],
  ['ignore: [a, 1]', 'ignore must be a list of strings'],
  ['- a', 'it must be a map'],
  ['accept: [', 'Flow sequence'],
  ['ignore:\n  - *_log', 'needs quotation marks'],
  ['prefix:\u00a0/api\nrequireComplete: true', '1:8 is a no-break space'],
])('refuses %j', (text, message) => {
  expect(() => readAcceptFile('check.yaml', temporaryProject({ 'check.yaml': text }))).toThrow(message);
});

const read = (text: string) => readAcceptFile('check.yaml', temporaryProject({ 'check.yaml': text }));

it('reads every setting', () => {
  expect(
    read('{ accept: [a, { failure: c, reason: d }], ignore: [b], prefix: /api/v2.1, requireComplete: true }'),
  ).toEqual({
    accept: ['a', 'c'],
    ignore: ['b'],
    prefix: '/api/v2.1',
    requiresComplete: true,
  });
});
