import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { program } from './program.ts';
import { isTolerated } from './tolerated-errors.ts';

const circular: Error = new Error('again');
circular.cause = circular;

it.each<[string, unknown, boolean]>([
  ['a part of the message', new Error('connect ECONNREFUSED 10.0.0.1'), true],
  ['the code', Object.assign(new Error('no'), { code: 'ECONNREFUSED' }), true],
  ['a pattern', new Error('Connection terminated'), true],
  ['a cause', new TypeError('fetch failed', { cause: new Error('ECONNREFUSED') }), true],
  ['one of several errors', new AggregateError([new Error('other'), new Error('ECONNREFUSED')]), true],
  ['a thrown text', 'ECONNREFUSED', true],
  ['no other error', new Error('a retired worker got a job'), false],
  ['no error that is its own cause', circular, false],
])('tolerates %s', (_name, error, expected) => {
  expect(isTolerated(error, ['ECONNREFUSED', /terminat/g])).toBe(expected);
});

it.each([
  ['connect ECONNREFUSED', undefined],
  ['a bug', 'no-crash'],
])('lets a program that restarts end only with a tolerated error: %s', async (message, violated) => {
  const app = programWith(`setTimeout(() => { throw new Error('${message}'); }, 2000);`, {
    restart: '1s',
    tolerate: ['ECONNREFUSED'],
  });
  const system = defineSystem({ nodes: { app }, faults: [], properties: [always('it holds', () => true)] });
  const { violation } = await observedRun(system, { span: { chaos: 3 * SECOND, recovery: 0 } });
  expect(violation?.property).toBe(violated);
});

it.each([['ECONNREFUSED'], [['']], [[111]]])('refuses tolerate: %j', (tolerate) => {
  expect(() => program('./app.js', { tolerate: tolerate as never })).toThrow('tolerate must be a list');
});
