import { expect, it } from 'vitest';
import { always, defineSystem } from '../../index.ts';

const idle = { timers: ['retry'], start: () => 0, step: (state: number) => state };
const fine = always('all is well', () => true);
const nothing = () => ({});
const define = (parts: object) => () => defineSystem({ nodes: { a: idle }, properties: [fine], ...parts });
const on = (machine: string) => ({ ...idle, machine });

it.each([
  ['findings', nothing, [], 'findings must be a function'],
  ['scenarios', './scenarios', [], 'scenarios must be the path of a folder'],
  ['knownBugs', './bugs', 1, 'knownBugs must be the path of a folder'],
  ['settings', {}, { seed: {} }, "settings cannot have the key 'seed'"],
  ['nodes', { n1: idle }, { 1: idle }, "a node cannot be named '1'"],
  ['nodes', { a: idle }, {}, 'nodes must name at least one node'],
  ['nodes', { a: idle }, { a: null }, "the node 'a' must be a process"],
  ['nodes', { a: { process: idle } }, { a: { process: 1 } }, "the node 'a' has no process"],
  ['nodes', { a: idle }, { a: { ...idle, timers: 1 } }, "the process of 'a' has no list of timers"],
  ['nodes', { a: on('b'), b: on('b') }, { a: on('b'), b: idle }, "'a' is on the machine 'b'"],
  ['generate', nothing, {}, 'generate must be a function'],
  ['simplify', nothing, {}, 'simplify must be a function'],
  ['faults', { except: ['crash'] }, { except: 'crash' }, 'faults must be a list'],
  ['faults', { also: ['crash'] }, { only: ['crash'] }, 'faults must be a list'],
  ['faults', ['crash'], 'crash', 'faults must be a list'],
  ['faults', { except: ['pause'] }, { except: ['pause', 'nap'] }, "there is no kind of fault 'nap'"],
  ['atMost', {}, 1, 'atMost must be an object'],
  ['atMost', { down: 1 }, { up: 1 }, "atMost has no limit 'up'"],
  ['atMost', { down: 0 }, { down: -1 }, 'atMost.down must be a whole number'],
  ['isRecovering', undefined, nothing, 'isRecovering has no effect'],
  ['explore', {}, 1, 'explore must be an object'],
  ['explore', { within: nothing }, { within: 1 }, 'explore.within must be a function'],
  ['explore', { timers: { retry: 1 } }, { timers: { other: 1 } }, 'explore: '],
  ['properties', [fine], [], 'properties must contain at least one'],
  ['properties', [fine], [fine, {}], 'properties[1] must be created with'],
  ['properties', [fine], [{ ...fine, name: 'x', properties: [] }], "properties[0] ('x') states no property"],
  ['properties', [fine], [fine, fine], "two properties have the id 'all-is-well'"],
  ['words', {}, 'text', 'words must be an object'],
  ['words', { note: String }, { note: 'text' }, 'words.note must be a function'],
  ['requests', { a: [] }, { b: [] }, "requests names 'b'"],
  ['requests', { a: [1] }, { a: 1 }, 'requests.a must be a list'],
  ['requests', { a: [{}] }, { a: [nothing] }, 'requests.a[0] must be plain JSON'],
])('tells a valid %s from a similar invalid one (%#)', (part, valid, invalid, message) => {
  expect(define({ [part]: valid })).not.toThrow();
  expect(define({ [part]: invalid })).toThrow(`defineSystem: ${message}`);
});

const headline = { title: 't', property: 'all-is-well' };

it.each([
  [{ nodes: null }, 'nodes must'],
  [{ properties: {} }, 'properties must'],
  [{ properties: [null] }, 'must be created'],
  [{ properties: [{ ...fine, properties: 1 }] }, 'states no property'],
  [{ z: 1, y: 1 }, "no part 'y'"],
  [{ headlines: [null] }, 'must have a title'],
  [{ headlines: [{ ...headline, measure: 1 }] }, 'must have strings'],
  [{ headlines: [{ ...headline, related: 1 }] }, 'as related'],
])('explains a part of the wrong type (%#)', (parts, message) => {
  expect(define(parts)).toThrow(message);
});

it('accepts a machine that is not named after a node', () => {
  expect(define({ nodes: { a: on('host') } })).not.toThrow();
});
