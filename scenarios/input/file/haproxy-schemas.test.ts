import { expect, it } from 'vitest';
import { problemMessageOf } from '../../../sim/format/yaml/problem.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { parseScenario } from './parse-scenario.ts';

/** Returns the balancer's settings in the run of a seed, or the file's problems. */
function settingsOf(balancer: string): unknown {
  const text = `name: x\nsummary: y\nsystem: controllers\nbalancer: { profile: standard, mode: http, ${balancer} }`;
  const parsed = parseScenario('x.yaml', text, { properties: [] });
  return parsed.ok ? generateRun(parsed.scenario, 1).balancer : parsed.problems.map(problemMessageOf).join();
}

it.each([
  ['inter: 2000', 'inter: 2s'],
  ['timeout: 500, connectTimeout: 1500', 'timeout: 500ms, connectTimeout: 1.5s'],
  ['check: tcp-check', 'check: tcp'],
  ['check: httpchk', 'check: http'],
  ['balance: random(2)', 'balance: random'],
])('parses the balancer settings "%s" as HAProxy does', (written, usual) => {
  expect(settingsOf(written)).toEqual(settingsOf(usual));
  expect(settingsOf(written)).toMatchObject({ fall: 3 });
});

it('random(N) sets the number of servers that are drawn', () => {
  expect(settingsOf('balance: random(3)')).toMatchObject({ balance: 'random', draws: 3 });
  expect(settingsOf('balance: random(0)')).toMatch('did you mean random?');
});

it.each(['uri', 'hdr(host)', 'url_param id'])(
  'explains why balance %s is unsupported, and suggests an alternative',
  (word) => {
    expect(settingsOf(`balance: ${word}`)).toMatch(/have no URI, headers or cookies.*did you mean source\?/);
  },
);

it('does not read the end of a range as milliseconds if it has no unit', () => {
  expect(settingsOf('inter: 1..2s')).toMatch('did you mean 1s..2s?');
});
