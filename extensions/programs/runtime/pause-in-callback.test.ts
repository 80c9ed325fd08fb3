import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, always, createWorld, defineSystem } from '../../../sim/index.ts';
import type { TimedFault } from '../../../sim/index.ts';
import { programWith } from '../testing/observed-run.ts';
import { loadPrograms } from './load-programs.ts';
import { runToEnd } from './settle.ts';

/** At 1 s, it sends, logs and changes its state, both before and after its second reading of the clock. */
const APP = `import { createSocket } from 'node:dgram';
import { existsSync, fsyncSync, openSync } from 'node:fs';
export const seen = { step: 'idle', time: () => Date.now() - Date.now() };
if (existsSync('/after')) console.log('found the file');
const socket = createSocket('udp4').on('message', () => console.log('message'));
socket.bind(1);
setTimeout(() => {
  if (process.argv[2] !== 'one-timer') setTimeout(() => console.log('earlier timer'), 100);
  const [wall, monotonic] = [Date.now(), performance.now()];
  console.log('before');
  socket.send('early', 1, 'peer');
  const passed = [Date.now() - wall, Math.round(performance.now() - monotonic)];
  console.log('after ' + passed.join(' '));
  seen.step = 'done';
  if (process.argv[2] === 'writes') fsyncSync(openSync('/after', 'w'));
  if (process.argv[2] === 'throws') throw new Error('too late');
  setTimeout(() => console.log('later timer'), 500);
}, 1000);`;

const PEER = `import { createSocket } from 'node:dgram';
const socket = createSocket('udp4').on('message', () => console.log('peer receives'));
setTimeout(() => socket.send('hello', 1, 'app'), 1500);
socket.bind(1);`;

const pause = (n = 2, length = 2 * SECOND) => ({
  at: 500 * MILLISECOND,
  fault: { kind: 'pause', node: 'app', for: length, when: { on: 'clock', n } },
});

/** Runs the two programs under the simulator's self-check. `seen` has logs and states, with their times in seconds. */
async function runWith(faults: TimedFault[], options = {}) {
  const state = ({ seen }: { seen: { step: string; time(): number } }) => ({
    step: seen.step,
    time: seen.time(),
  });
  const system = defineSystem({
    nodes: { app: programWith(APP, { state, ...options }), peer: programWith(PEER) },
    network: { latency: '1ms..2ms', loss: 0, duplicate: 0 },
    properties: [always('it holds', () => true)],
  });
  await loadPrograms(system);
  const input = system.generate(1);
  const span = { chaos: 8 * SECOND, recovery: SECOND };
  const profile = {
    ...input.profile,
    disk: { latency: [MILLISECOND, MILLISECOND] },
    clocks: { driftPpm: 0 },
  };
  const seen: string[] = [];
  const world = createWorld({
    ...system.build({ ...input, profile, span, plan: { faults, requests: [] } }),
    watch: (view) => {
      const add = (text: string) => seen.push(`${(view.now / SECOND).toFixed(1)} ${text}`);
      return {
        onNote: (_node, note: { kind: string; text: string }) => note.kind === 'log' && add(note.text.trim()),
        onStep: (_node, before, after: { step?: string }) =>
          before !== after && after.step === 'done' && add('state'),
      };
    },
  });
  await runToEnd(world);
  const { violation, counts } = world.result();
  return { seen, violation, pauses: counts.faults.pause ?? 0 };
}

const PAUSED = [
  '1.0 before',
  '3.0 state',
  '3.0 after 2000 2000',
  '3.0 message',
  '3.0 earlier timer',
  '3.0 peer receives',
  '3.5 later timer',
];

it('moves both clocks, and holds back the rest of the callback and all other work, while other nodes go on', async () => {
  expect(await runWith([pause()])).toEqual({ seen: PAUSED, violation: null, pauses: 1 });
});

it('begins at the stated reading, and does not count those of the option state', async () => {
  expect((await runWith([pause(3)])).seen).toContain('3.0 after 0 2000');
  expect(await runWith([pause(4)])).toMatchObject({ pauses: 0 });
});

it('pauses twice in one callback', async () => {
  const { seen, violation, pauses } = await runWith([pause(2), pause(3, SECOND)]);

  expect(seen).toContain('4.0 after 2000 3000');
  expect({ violation, pauses }).toEqual({ violation: null, pauses: 2 });
});

it('is not ended early by a heal, because the clock would go back', async () => {
  const heal = { at: 2 * SECOND, fault: { kind: 'heal', target: 'all' } };
  expect(await runWith([pause(), heal])).toEqual({ seen: PAUSED, violation: null, pauses: 1 });
});

it.each([
  ['a stopped clock', { kind: 'pause', node: 'app', for: 500 * MILLISECOND, clock: 'stopped' }, '3.5'],
  ['a slow clock', { kind: 'drift', node: 'app', ppm: -100_000 }, '3.1'],
  ['a longer pause', { kind: 'pause', node: 'app', for: 3 * SECOND }, '5.0'],
])('lasts longer with %s', async (_, fault, end) => {
  const { seen, violation } = await runWith([pause(), { at: 2 * SECOND, fault }]);

  expect(seen).toContain(`${end} after 2000 2000`);
  expect(violation).toBeNull();
});

it.each([
  [1200, '3.5'],
  [3000, '5.0'],
])('keeps the deadline of a timer if a pause of %i ms prolongs it', async (ms, fired) => {
  const longer = { at: 2 * SECOND, fault: { kind: 'pause', node: 'app', for: ms * MILLISECOND } };
  const { seen, violation } = await runWith([pause(), longer], { args: ['one-timer'] });

  expect(seen).toContain(`${fired} later timer`);
  expect(violation).toBeNull();
});

it.each([
  [2, false],
  [4, true],
])(
  'leaves the rest of the callback undone if the machine crashes meanwhile: at %i s',
  async (at, isFound) => {
    const crash = { at: at * SECOND, fault: { kind: 'crash', node: 'app', for: SECOND } };
    const { seen, violation } = await runWith([pause(), crash], { args: ['writes'] });

    expect(seen.some((line) => line.endsWith('found the file'))).toBe(isFound);
    expect(violation).toBeNull();
  },
);

it('counts a pause after which the callback throws', async () => {
  const { violation, pauses } = await runWith([pause()], { args: ['throws'] });

  expect(violation.message).toContain('too late');
  expect(pauses).toBe(1);
});

it.each([
  ['would last into the recovery', pause(2, 7 * SECOND), {}],
  ['is for a program that shares its machine', pause(), { machine: 'host' }],
])('does not begin if it %s', async (_, fault, options) => {
  const { seen, pauses } = await runWith([fault], options);

  expect(seen).toContain('1.0 after 0 0');
  expect(pauses).toBe(0);
});
