import { expect, it } from 'vitest';
import { SECOND, always, defineSystem, run } from '../../../sim/index.ts';
import type { Process, ProcessTypes, RunSpec } from '../../../sim/index.ts';
import { causesOfDifference } from './first-difference.ts';

const segment = (to: string, data: string, connection = '1') => ({
  kind: 'data',
  to,
  connection,
  at: 0,
  data,
});
const EARLIER = [
  segment('server', 'older'),
  segment('server', 'wanted'),
  segment('server', 'foreign', '2'),
  { kind: 'ack', to: 'server', connection: '1' },
  segment('client', 'greeting'),
];

const runToEnd = (spec: RunSpec<ProcessTypes>) => Promise.resolve(void run(spec));

/** Compares two runs, in each of which a node sends these messages after the same earlier ones. */
async function causesFor(...runs: object[][]): Promise<string> {
  const causes = await causesOfDifference(() => {
    const messages = [...EARLIER, ...(runs.shift() ?? [])];
    const b = { timers: [], start: () => 0, step: () => 0 };
    const a: Process<ProcessTypes> = {
      ...b,
      start: (_self, _disk, _incarnation, _now, out) => messages.map((each) => out.send(1, each)).length,
    };
    const system = defineSystem({ nodes: { a, b }, faults: [], properties: [always('holds', () => true)] });
    return system.build(system.generate(1, SECOND), true);
  }, runToEnd);
  return causes.join('\n');
}

it('suspects a property if one run is only shorter', async () => {
  expect(await causesFor([segment('client', 'more')], [])).toMatch(/^The programs did the same/);
});

it('names the last request on the connection whose response differs', async () => {
  expect(await causesFor([segment('client', 'one')], [segment('client', 'two')])).toMatch(
    /the response of a to .*wanted.*: .*one.*, then .*two.*\nA database server/,
  );
});

it('names both messages if a request differs', async () => {
  expect(await causesFor([segment('server', 'one')], [segment('server', 'two')])).toMatch(
    /a sends .*one.* to b in one run, and a sends .*two.*\nBoth runs were the same until then/,
  );
});

it('names the outcome of a call that differs', async () => {
  const outcomes = [{ error: 'refused' }, { result: 1 }];
  const [difference] = await causesOfDifference(() => {
    const outcome = outcomes.shift();
    const server: Process<ProcessTypes> = {
      timers: [],
      start: () => 0,
      step(_state, input, _now, out) {
        if (input.kind === 'request') out.respond(input.id, outcome);
        return 0;
      },
    };
    const system = defineSystem({
      nodes: { server },
      faults: [],
      requests: { server: ['call'] },
      properties: [always('holds', () => true)],
    });
    return system.build(system.generate(1, 10 * SECOND), true);
  }, runToEnd);
  expect(difference).toMatch(/server responds to request \d+ with .*refused.* in one run, and .*result: 1/);
});
