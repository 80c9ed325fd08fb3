import { expect, it } from 'vitest';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { readWith } from '../testing/read-with.ts';
import { keyedUnion } from '../yaml/keyed-union.ts';
import { faultVariants } from './fault-schemas.ts';
import { groupsOf, nodeSchema } from './node-name-schemas.ts';

import { parse } from 'yaml';

const name = nodeSchema('node', '.*', 'a node');
const names = { member: name, anyNode: name, message: name, groups: groupsOf(name, '') };
const schema = keyedUnion({
  noun: 'fault',
  common: ['at'],
  variants: faultVariants(names, ['any', 'programs']),
  keyOf: ({ fault }) => faultKey(fault),
});
const crash = { kind: 'crash', node: 'a' } as const;
const reset = { kind: 'isolate', node: 'a', only: 'connection' } as const;
const link = { from: 'a', to: 'b' };

it.each<[string, Fault]>([
  ['crash: a, signal: SIGKILL', { ...crash, signal: 'SIGKILL' }],
  ['crash: a, onSave: 2', { ...crash, when: { on: 'save', n: 2 } }],
  ['crash: a, afterSave: 2', { ...crash, when: { on: 'saved', n: 2 } }],
  ['crash: a, afterChange: 2', { ...crash, when: { on: 'save', of: 'change', n: 2 } }],
  ['crash: a, afterSend: { message: m, n: 2 }', { ...crash, when: { on: 'send', message: 'm', n: 2 } }],
  ['reset: a', reset],
  ['reset: a, phase: commit', { ...reset, when: { on: 'send', n: 1, phase: 'commit' } }],
  [
    'reset: a, phase: statement, statement: x, n: 2',
    { ...reset, when: { on: 'send', n: 2, phase: 'statement', statement: 'x' } },
  ],
  ['cut: { from: a, to: b, for: 1us }', { kind: 'cut', link, for: 1 }],
  ['lossy: { node: a, loss: 5% }', { kind: 'lossy', target: 'a', loss: 0.05 }],
  ['lossy: { link: { from: a, to: b }, loss: 5% }', { kind: 'lossy', target: link, loss: 0.05 }],
  ['heal: all', { kind: 'heal', target: 'all' }],
  ['heal: { from: a, to: b }', { kind: 'heal', target: link }],
  [`heal: ${'a'.repeat(60)}`, { kind: 'heal', target: 'a'.repeat(60) }],
])('reads and prints %s', (keys, fault) => {
  const text = `{ at: 1ms, ${keys} }`;
  expect(readWith(schema, text)).toStrictEqual({ at: 1000, fault });
  expect(schema.print({ at: 1000, fault })).toStrictEqual(parse(text));
});

it.each([
  ['reset: a, n: 2', { fault: { when: { phase: 'statement', n: 2 } } }],
  ['reset: a, statement: x', { fault: { when: { phase: 'statement', n: 1 } } }],
  ['', [{ found: 'no fault' }]],
  ['crsh: a', [{ nearest: 'crash' }]],
  ['att: a', [{ nearest: 'at' }]],
  ['crash: a, heal: a', [{ found: 'heal together with crash' }]],
  ['crash: a, crash: b', [{ found: 'the key crash a second time' }]],
  ['crash: a, onSave: 1, afterSave: 1', [{ found: 'several triggers' }]],
  ['lossy: { loss: 1% }', [{ found: 'neither link nor node' }]],
  ['lossy: { loss: 1%, node: a, link: { from: a, to: b } }', [{ found: 'both link and node' }]],
  ['lossy: 1', [{ expected: 'lossy: { link or node, loss: SHARE }' }]],
  ['pause: { node: a }', [{ found: 'no for' }]],
  ['crash: []', [{ expected: 'a node' }]],
  [`crash: ${'a'.repeat(61)}`, [{ expected: 'a node' }]],
])('completes or rejects "%s"', (keys, result) => {
  expect(readWith(schema, `{ at: 1s, ${keys} }`)).toMatchObject(result);
});
