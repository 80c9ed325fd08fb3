import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { program } from '../current.ts';
import { program as programAt } from '../program.ts';
import { EarlierResponses } from './earlier-responses.ts';
import { executeRequest, formatRequest, formatResponse, formatTarget } from './requests.ts';

const execute = async (request: unknown) => (await executeRequest(request, new EarlierResponses())).answer;

it.each([
  [{ url: '/key1' }, 'GET /key1', 'GET /{key}'],
  [{ url: '/', body: 'a' }, 'POST / a', 'POST /'],
  [{ url: '/', method: 'PUT', json: 'a' }, 'PUT / "a"', 'PUT /'],
  [{ call: 'f', with: [1, 'a'] }, 'f(1, "a")', 'f()'],
  [{ call: 1, url: 1 }, undefined, undefined],
  [null, undefined, undefined],
])('formats the request %j', (request, whole, target) => {
  expect(formatRequest(request)).toEqual(whole);
  expect(formatTarget(request)).toEqual(target);
  expect(formatResponse(request)).toBeUndefined();
});

it.each([
  [{ status: 204, body: '' }, '204 (GET /)'],
  [{ status: 200, body: [1] }, '200 (GET /) [1]'],
  [{ error: 'e' }, 'error (GET /) "e"'],
])('formats the response %j', (response, expected) => {
  expect(formatResponse({ method: 'GET', url: '/', ...response })).toBe(expected);
});

it.each([
  [{ path: '/' }, 'must be { call: … } or { url: … }'],
  [{ call: 'f', from: 'ann' }, "no field 'from'; available: call, with, whenLoaded"],
  [{ url: '/', with: [] }, "no field 'with'"],
  [{ url: '/', timeout: 'long' }, 'timeout must be a duration'],
])('rejects the request %j', async (request, message) => {
  await expect(execute(request)).rejects.toThrow(message);
});

it('responds to a call with its error, and rejects a missing function only once the program has loaded', () =>
  simulate(1, async () => {
    const fail = (error: unknown) => {
      throw error;
    };
    await Promise.resolve();
    program().exports = { fail, value: 1 };
    for (const error of ['a', new Error('a', { cause: 'b' }), new Error('b', { cause: new Error('a') })])
      expect(await execute({ call: 'fail', with: [error] })).toEqual({ error: 'a' });
    expect(await execute({ call: 'value' })).toEqual({ error: 'the program has not finished loading' });
    program().hasLoaded = true;
    const error = "the program exports no function 'value'; it exports: fail";
    await expect(execute({ call: 'value' })).rejects.toThrow(error);
    expect(await execute({ call: 'value', whenLoaded: true })).toEqual({ error });
  }));

it('sends a text as it is, and other content as JSON', () =>
  simulate(1, async (world) => {
    await world.start('server', programAt('../../testing/echo-server.ts'));
    const url = 'http://server:8080/';
    expect(await execute({ url, body: 'a' })).toMatchObject({ body: { body: 'a' } });
    expect(await execute({ url, json: 'a' })).toMatchObject({ body: { body: '"a"' } });
  }));

it('fills in placeholders only where JSON has strings, and merges only objects', () => {
  const earlier = new EarlierResponses();
  for (const body of [
    { a: { x: 1 }, b: [1, 2], c: { x: 1 }, d: 'old' },
    null,
    { a: { y: null }, b: [3], c: 'text', d: {} },
  ])
    earlier.add(body);
  expect(earlier.fill({ url: '/', json: [null, 1, '{a}', '{b}', '{c}', 'is {d}'] })).toStrictEqual({
    url: '/',
    json: [null, 1, { x: 1, y: null }, [3], 'text', 'is {}'],
  });
  for (const url of ['{a.y.z}', '{c.length}', '{a.constructor}'])
    expect(() => earlier.fill({ url })).toThrow('no answer has had');
});
