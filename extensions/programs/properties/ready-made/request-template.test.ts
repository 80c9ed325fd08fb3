import { expect, it } from 'vitest';
import { RequestTemplate } from './request-template.ts';

const PUT = { url: '/a.b/{key}/{job}', method: 'PUT', json: { value: '{value}', n: 1, none: null } };
const FIELDS = { key: 'key-1', job: 'job2', value: 'value3' };

it('recognizes its own requests, and none that differs in one part', () => {
  const template = new RequestTemplate('write', PUT, []);
  const own = template.with(FIELDS) as typeof PUT;
  expect(Object.keys(own)).toEqual(Object.keys(PUT));
  expect(template.fieldsOf(own)).toEqual(FIELDS);
  const changes = [
    { method: 'POST' },
    { body: '' },
    { url: '/a-b/k/j' },
    { url: `${own.url}/more` },
    { json: null },
    ...[{ n: '1' }, { value: 3 }, { none: {} }].map((change) => ({ json: { ...own.json, ...change } })),
  ];
  const others = [null, 1, ...changes.map((change) => ({ ...own, ...change }))];
  expect(others.filter((other) => template.fieldsOf(other) !== null)).toEqual([]);
});

it.each([null, { url: 1 }])('rejects the request %j', (request) => {
  expect(() => new RequestTemplate('write', request as never, [])).toThrow('write must be the name');
});

it('sends a call to the programs that may export it, and explains if there is none', () => {
  const functions = new Map([
    ['a', []],
    ['b', ['g']],
    ['c', ['f']],
  ]);
  const targets = (...names: string[]) =>
    new RequestTemplate('ask', 'f', []).targetNodes(
      {
        nodes: names.map((name) => ({ name, process: { takesCalls: true } })),
        habits: { functions },
      } as never,
      undefined,
    );
  expect(targets('a', 'b', 'c', 'unknown')).toEqual(['c', 'unknown']);
  expect(() => targets('a', 'b')).toThrow('a exports no function; b exports g');
  expect(() => targets()).toThrow('ask needs a program()');
});

it('sends a URL on localhost to Go programs, which can listen on several ports', () => {
  const run = { nodes: [{ name: 'a', process: { takesPaths: true } }], habits: {} } as never;
  const targets = (url: string) => new RequestTemplate('read', { url }, []).targetNodes(run, undefined);

  expect(targets('http://localhost:8080/{key}')).toEqual(['a']);
  expect(() => targets('http://a:8080/{key}')).toThrow('read needs a program()');
});
