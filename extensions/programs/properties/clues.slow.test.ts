import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND, answersInTheEnd, defineSystem, redis } from '../../../exports/index.ts';
import type { Fault } from '../../../sim/index.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';

const POWER_LOSS: Fault = { kind: 'crash', node: 'cache', for: SECOND };
const RESET: Fault = { kind: 'isolate', node: 'app', only: 'connection' };

const PRELUDE = `import { connect } from 'node:net';
  const sleep = (ms) => new Promise((go) => setTimeout(go, ms));
  const isEarly = () => Date.now() % 3_600_000 < 5000;
  function send(command, options) {
    const socket = connect({ host: 'cache', port: 6379, ...options }).on('error', () => {}).resume();
    socket.write(command + '\\r\\n');
    return socket;
  }
  await sleep(500);`;

/** Calls a program's `ask` before and after a fault. Returns the clues of the violation, or null if there is none. */
async function cluesOf(code: string, fault: Fault, maxRecovery = 5 * MINUTE): Promise<string | null> {
  const system = defineSystem({
    nodes: { cache: redis(), app: programWith(PRELUDE + code, { restart: '1s' }) },
    properties: [answersInTheEnd()],
  });
  const { violation } = await observedRun(system, {
    faults: [{ at: 5 * SECOND, fault }],
    requests: [2, 8, 41].map((second) => ({ at: second * SECOND, node: 'app', body: { call: 'ask' } })),
    span: { chaos: 10 * SECOND, recovery: 61 * SECOND, maxRecovery },
  });
  return (
    violation && (violation.clues ?? []).map(({ label, lines }) => `${label}: ${lines.join('; ')}`).join('\n')
  );
}

describe('a subscriber whose server has lost power', () => {
  const subscriber = (keepAlive: boolean): string =>
    `const socket = send('SUBSCRIBE news', { keepAlive: ${keepAlive} });
    export const ask = () => isEarly() || socket.destroyed;`;

  it.each([
    [false, /after SUBSCRIBE news .* keep-alive is off/],
    [true, /keep-alive starts only after 2 h, the default of Linux/],
  ])('is told why it has not noticed, with keepAlive: %s', async (keepAlive, reason) => {
    const clues = await cluesOf(subscriber(keepAlive), POWER_LOSS);
    expect(clues).toMatch(reason);
    expect(clues).not.toContain('has since closed');
  });

  it("recovers if the run may wait for the system's keep-alive", async () => {
    expect(await cluesOf(subscriber(true), POWER_LOSS, 180 * MINUTE)).toBeNull();
  });
});

it.each([
  [`send('SUBSCRIBE news')`, true],
  [`send('BRPOP jobs 0')`, true],
  [`send('SUBSCRIBE news').on('close', () => send('SUBSCRIBE news'))`, false],
  [`send('SUBSCRIBE news').write('UNSUBSCRIBE\\r\\n')`, false],
  [`send('GET news')`, false],
])('a reset after %s loses a subscription: %s', async (code, isLost) => {
  const clues = await cluesOf(`${code}; export const ask = isEarly;`, RESET);
  expect(clues?.includes('has not sent it again')).toBe(isLost);
});

it('a program whose calls hang without reaching its database is silent, however long the run waits', async () => {
  const code = `export const ask = () => isEarly() ? void send('PING') : new Promise(() => {});`;
  expect(await cluesOf(code, RESET)).toMatch(/silent: app receives requests, but has sent nothing to cache/);
});

it('a single call that hangs is told from an outage', async () => {
  const code = 'let calls = 0; export const ask = () => ++calls !== 2 || new Promise(() => {});';
  expect(await cluesOf(code, RESET)).toMatch(
    /others: 1 request is stuck, although a later ask\(\) has succeeded/,
  );
});

it('retry loops that pile up are counted', async () => {
  const code = 'export async function ask() { while (!isEarly()) await sleep(9000); }';
  expect(await cluesOf(code, RESET)).toMatch(/a timer of 9 s in app .*, and 1 more like it/);
});

it('the log of an exit long ago gives way to the last error of the running program', async () => {
  const code = `if (isEarly()) send('PING').on('close', () => { throw new Error('long ago'); });
    else console.error('giving up');
    export const ask = isEarly;`;
  const clues = await cluesOf(code, RESET);
  expect(clues).toContain('error log: app at 0:06: giving up');
  expect(clues).not.toContain('long ago');
});

it('a call that comes before the exports does not claim that its function is missing', async () => {
  const app = programWith(`${PRELUDE} export const ask = isEarly;`);
  const system = defineSystem({ nodes: { app }, faults: [], properties: [answersInTheEnd()] });
  const { responses } = await observedRun(system, {
    requests: [{ at: SECOND / 4, node: 'app', body: { call: 'ask' } }],
  });
  expect(responses).toEqual([{ error: 'the program has not finished loading' }]);
});
