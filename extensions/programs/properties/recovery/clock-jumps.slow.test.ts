import { describe, expect, it } from 'vitest';
import {
  MINUTE,
  SECOND,
  always,
  answersInTheEnd,
  confirmedIsKept,
  defineSystem,
  inTheEnd,
} from '../../../../exports/index.ts';
import type { SystemParts } from '../../../../exports/index.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { testExcuse } from '../../../../sim/testing/test-excuse.ts';
import { AFTER_CLOCK_JUMP } from '../../../../sim/world/property-checker.ts';
import { MAY_HAVE_EXPIRED } from './expiry-probe.ts';

const CHAOS = 2 * SECOND;

async function runOf(parts: SystemParts, options: Parameters<typeof observedRun>[1] = {}) {
  const run = await observedRun(defineSystem({ faults: [], duration: CHAOS, ...parts }), options);
  return { ...run, warnings: (run.findings ?? []).map(({ text }) => text) };
}

/** A busy program that is blocked from its tenth second for some minutes, by a deadline that no timer shows. */
const blockedFor = (minutes: number, code = 'export const ask = () => !isBlocked();') =>
  programWith(
    `export const age = () => performance.now() / 60_000;
    export const isBlocked = () => performance.now() > 10_000 && age() < ${minutes};
    setInterval(() => {}, 20);
    ${code}`,
    {
      state: ({ isBlocked, age }: { isBlocked: () => boolean; age: () => number }) => ({
        isBlocked: isBlocked(),
        isOld: age() > 10,
      }),
    },
  );
const asks = [answersInTheEnd({ ask: 'ask' })];

describe('a deadline in data', () => {
  it.each([
    [10, '15 min'],
    [100, '2 h'],
    [1400, '24 h'],
  ])('of %i min holds, with a warning that gives the time', async (minutes, time) => {
    const { violation, warnings } = await runOf({ nodes: { app: blockedFor(minutes) }, properties: asks });
    expect(violation).toBeNull();
    expect(warnings[0]).toContain(
      `answers-in-the-end held only after all clocks were moved ahead by ${time}`,
    );
  });

  it('of more than a day is a violation, which says that the clocks were moved', async () => {
    const { violation } = await runOf({ nodes: { app: blockedFor(1500) }, properties: asks });
    expect(violation?.clues).toContainEqual({
      label: 'clocks',
      lines: ['moved ahead by 24 h, without effect'],
    });
  });

  it.each<[string, Partial<SystemParts>, Parameters<typeof runOf>[1]?]>([
    ['a quiet period', { properties: [answersInTheEnd({ ask: 'ask', recoversWithin: '40s' })] }],
    ['a recovery', { recovery: 70 * SECOND }],
    [
      'the span of an older scenario',
      {},
      { span: { chaos: CHAOS, recovery: 61 * SECOND, maxRecovery: 60 * MINUTE } },
    ],
  ])('is a violation with %s', async (_name, parts, options) => {
    const { violation } = await runOf(
      { nodes: { app: blockedFor(10) }, properties: asks, ...parts },
      options,
    );
    expect(violation?.property).toBe('answers-in-the-end');
  });

  it('does not excuse a hanging call, even if another property would move the clocks', async () => {
    const hanging =
      'export async function ask() { while (isBlocked()) await new Promise((go) => setTimeout(go, 1000)); }';
    const free = inTheEnd<{ isBlocked: boolean }>(
      'it is free',
      (world) => world.state('app')?.isBlocked === false,
    );
    const { violation } = await runOf({
      nodes: { app: blockedFor(10, hanging) },
      properties: [...asks, free],
    });
    expect(violation?.message).toBe('A request never gets a response.');
  });
});

describe('what a jump of the clocks causes', () => {
  it('leaves durability undecided, if it is an expired value', async () => {
    const store = `const data = {};
      export const set = (key, value) => void (data[key] = value);
      export function get(key) { if (isBlocked()) throw new Error('locked'); return age() < 5 ? data[key] : null; }`;
    const properties = [confirmedIsKept({ write: 'set', read: 'get' })];
    const run = await runOf({ nodes: { app: blockedFor(10, store) }, properties });
    expect(run.violation).toBeNull();
    expect(run.properties.find(({ id }) => id === 'confirmed-is-kept')?.undecided).toMatch(
      /^after the clocks were moved ahead, .*: get\(.* returns null/,
    );
  });

  it('leaves an invariant undecided', async () => {
    const young = always<{ isOld: boolean }>(
      'nothing expires',
      (world) => world.state('app')?.isOld !== true,
    );
    const run = await runOf({ nodes: { app: blockedFor(10) }, properties: [...asks, young] });
    expect(run.violation).toBeNull();
    expect(run.properties.find(({ id }) => id === 'nothing-expires')?.undecided).toContain('moved ahead');
  });

  it('is reported as the stall, if it is a crash', async () => {
    const watchdog =
      "export const ask = () => !isBlocked(); setInterval(() => { if (age() > 10) throw new Error('late'); }, 1000);";
    const { violation } = await runOf({ nodes: { app: blockedFor(10, watchdog) }, properties: asks });
    expect(violation?.property).toBe('answers-in-the-end');
    expect(violation?.clues).toContainEqual({
      label: 'clocks',
      lines: ['moved ahead by 15 min, after which a program failed'],
    });
  });
});

it('waits for the backoffs of a busy store, instead of jumping over the first', async () => {
  const store = `const data = {};
    let isVisible = false;
    export const set = (key, value) => void (data[key] = value);
    export const get = (key) => (isVisible ? data[key] : null);
    setTimeout(() => setTimeout(() => (isVisible = true), 400_000), 300_000);`;
  const properties = [confirmedIsKept({ write: 'set', read: 'get' })];
  expect((await runOf({ nodes: { app: blockedFor(0, store) }, properties })).violation).toBeNull();
});

it.each(['setTimeout', 'setInterval'])(
  'waits for a %s that a busy system can reach, and so sees the violation that follows it',
  async (timer) => {
    const leased = blockedFor(11, `export const ask = () => !isBlocked(); ${timer}(() => {}, 660_000);`);
    const young = always<{ isOld: boolean }>(
      'nothing expires',
      (world) => world.state('app')?.isOld !== true,
    );
    const { violation } = await runOf({ nodes: { app: leased }, properties: [...asks, young] });
    expect(violation?.property).toBe('nothing-expires');
  },
);

describe('a wait ends soon', () => {
  const faults = [{ at: SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } }] as const;
  const ask = { node: 'app', body: { call: 'ask' } };
  const requests = [SECOND / 2, 35 * SECOND].map((at) => ({ at, ...ask }));
  const lockedFor = (minutes: number) =>
    programWith(
      `import { existsSync, statSync, writeFileSync } from 'node:fs';
      if (existsSync('lock') && Date.now() - statSync('lock').mtimeMs < ${minutes} * 60_000) throw new Error('locked');
      writeFileSync('lock', 'mine');
      export const ask = () => true;`,
      { restart: '1s' },
    );

  it('for a program that ends with the same error at each start', async () => {
    const { violation, programs } = await runOf(
      { nodes: { app: lockedFor(Infinity) }, properties: asks },
      { faults, requests },
    );
    expect(violation?.property).toBe('programs-restart');
    expect(programs?.[0]?.starts).toBeLessThan(80);
  });

  it('for a program that starts once its lock file is stale', async () => {
    const { violation, programs } = await runOf(
      { nodes: { app: lockedFor(60) }, properties: asks },
      { faults, requests },
    );
    expect(violation).toBeNull();
    expect(programs?.[0]?.starts).toBeLessThan(80);
  });

  it('for a lost write in a busy system with a distant timer', async () => {
    const forgetful =
      'export const set = () => {}; export const get = () => null; setTimeout(() => {}, 3_000_000);';
    const properties = [confirmedIsKept({ write: 'set', read: 'get' })];
    const { violation, events } = await runOf({ nodes: { app: blockedFor(0, forgetful) }, properties });
    expect(violation?.message).toBe('An acknowledged write is lost.');
    expect(events).toBeLessThan(10_000);
  });
});

/** A store that is locked for ten minutes, and whose values expire after five. `onLock` runs when a call finds it locked. */
function lockedStore(expires: boolean, onLock = '') {
  const store = `let data = {};
    export const set = (key, value) => void (data[key] = { value, at: age() });
    export function get(key) {
      if (isBlocked()) { ${onLock}; throw new Error('locked'); }
      return ${expires} && age() - data[key]?.at > 5 ? null : data[key]?.value;
    }`;
  return runOf({
    nodes: { app: blockedFor(10, store) },
    properties: [confirmedIsKept({ write: 'set', read: 'get' })],
  });
}

testExcuse(MAY_HAVE_EXPIRED, {
  alone: () => lockedStore(true),
  withBug: () => lockedStore(false, 'data = {}'),
});

const neverOld = always<{ isOld: boolean }>('nothing expires', (world) => world.state('app')?.isOld !== true);

testExcuse(AFTER_CLOCK_JUMP, {
  alone: () => runOf({ nodes: { app: blockedFor(10) }, properties: [...asks, neverOld] }),
  withBug: () => runOf({ nodes: { app: blockedFor(1500) }, properties: [...asks, neverOld] }),
});
