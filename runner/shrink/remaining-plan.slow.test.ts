import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { decodeRun } from '../../reports/page/decoded-run.ts';
import { createBackend } from '../create-backend.ts';

/** No message leads from the pause to the violation: the nodes do not talk to each other. */
const TICKERS = `
import { MILLISECOND, always, defineSystem } from 'lockstep';
const ticker = {
  timers: ['tick'],
  start(_self, _disk, _incarnation, _now, out) {
    out.setTimer('tick', 100 * MILLISECOND, 100 * MILLISECOND);
    return 0;
  },
  step(count, _input, _now, out) {
    out.setTimer('tick', 100 * MILLISECOND, 100 * MILLISECOND);
    return count + 1;
  },
};
export default defineSystem({
  nodes: { a: ticker, b: ticker },
  faults: ['pause'],
  properties: [
    always('both nodes count alike', (world) => {
      const apart = Math.abs((world.state('a') ?? 0) - (world.state('b') ?? 0));
      return apart < 10 || { seen: 'they do not' };
    }),
  ],
});
`;

/** The steps to the violation, as a page has them. */
function chainOf(page: string, role: string): readonly string[] {
  const [, data = ''] = new RegExp(`data-run="${role}">([^<]*)<`).exec(page) ?? [];
  return decodeRun(new Uint8Array(gunzipSync(Uint8Array.fromBase64(data)))).run.steps.map(
    ({ words }) => words,
  );
}

it('the remaining fault of a shrunk run appears in every report of that run', async () => {
  const sandbox = new Sandbox();
  const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
  const report = (path: string): string => readFileSync(join(sandbox.directory, path), 'utf8');
  const paused =
    /^ +[\d:.]+ {2}fault {2}pause [ab] for .*\n +[\d:.]+ {2}[ab] {6}the state becomes \d+; timer tick fires/m;
  writeFileSync(join(sandbox.directory, 'tickers.mjs'), TICKERS);
  expect(await run('--system', './tickers.mjs', '--seeds', '4..4')).toBe(1);
  expect(sandbox.stdout).toMatch(/shrunk to 1 fault of \d+\n/);
  expect(sandbox.stdout).toMatch(paused);
  expect(report('reports/out/tickers-4/shrunk/report.txt')).toMatch(paused);
  const trace = 'reports/out/tickers-4/shrunk/trace.jsonl';
  expect(await run('replay', trace)).toBe(1);
  expect(sandbox.stdout).toMatch(paused);
  expect(await run('show', trace)).toBe(0);
  const chains = [
    chainOf(report('reports/out/tickers-4/report.html'), 'shrunk'),
    chainOf(report(trace.replace('.jsonl', '.html')), 'found'),
  ];
  expect(chains[0]).toContainEqual(expect.stringMatching(/^pause [ab] for/));
  expect(chains[1]).toEqual(chains[0]);
  sandbox.remove();
});
