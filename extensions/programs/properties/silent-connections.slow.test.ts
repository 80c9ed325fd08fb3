import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND, defineSystem } from '../../../sim/index.ts';
import type { DefinedSystem, SystemParts } from '../../../sim/index.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import {
  AFTER_SILENCE,
  WHILE_SILENT,
  blackholeFamilies,
  hasSilenceInRecovery,
} from './silent-connections.ts';
import { ANN, BOB, DB } from './testing/mock-program.ts';
import type { MockProgram } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';
import { UndisturbedTime } from './undisturbed-time.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';

const HUB = `(await import('node:net')).createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7000);`;

/** A client that reconnects whenever its socket closes. `guard` runs for each new socket. */
const meter = (guard: string): string => `
  import { connect } from 'node:net';
  let socket, waiting = [], isStopped = false;
  function open() {
    socket = connect(7000, 'hub').on('error', () => {}).on('close', () => isStopped || setTimeout(open, 500));
    socket.on('data', () => waiting.splice(0).forEach((done) => done(true)));
    if (waiting.length > 0) socket.write('ping');
    ${guard}
  }
  open();
  export const measure = () => new Promise((done) => (waiting.push(done), socket.write('ping')));`;

/** A client that opens a further connection if all are busy, and has no timeouts. */
const POOL = `import { connect } from 'node:net';
  const idle = [];
  export function measure() {
    const socket = idle.pop() ?? connect(7000, 'hub');
    socket.write('ping');
    return new Promise((done) => socket.once('data', () => done(idle.push(socket))));
  }`;

/** Returns a guard that calls `action` if nothing has arrived for some seconds, and pings meanwhile. */
const heartbeat = (seconds: number, action = 'own.destroy()'): string => `
  const own = socket;
  const ping = setInterval(() => own.writable && own.write('ping'), ${seconds * 500});
  const watchdog = setTimeout(() => { ${action} }, ${seconds * 1000});
  own.on('data', () => watchdog.refresh()).on('close', () => (clearInterval(ping), clearTimeout(watchdog)));`;

function systemWith(guard: string, parts: Partial<SystemParts> = {}): DefinedSystem {
  return defineSystem({
    nodes: { hub: programWith(HUB), meter: programWith(meter(guard)) },
    requests: { meter: [{ call: 'measure' }] },
    duration: 20 * SECOND,
    ...parts,
  });
}

const faults = [{ at: 2 * SECOND, fault: { kind: 'blackhole', node: 'meter' } }] as const;
const both = [...faults, { at: 2 * SECOND, fault: { ...faults[0].fault, connection: 'next' } }] as const;

async function outcomeOf(guard: string, parts: Partial<SystemParts> = {}) {
  const { violation, findings = [], ...run } = await observedRun(systemWith(guard, parts), { faults });
  return { ...run, violated: violation?.property, warnings: findings.map(({ text }) => text) };
}

describe('a new connection that goes silent in its handshake', () => {
  it('is a violation if the program starts its heartbeat only after the first response', async () => {
    const guard = `socket.write('login'); socket.once('data', () => { ${heartbeat(4)} });`;
    expect((await observedRun(systemWith(guard), { faults })).violation).toBe(null);
    const { violation } = await observedRun(systemWith(guard), { faults: both });
    expect(violation?.property).toBe('answers-in-the-end');
  });

  it.each([4, 400])('passes if a timeout of %d s covers the handshake too', async (seconds) => {
    const { violation, findings, counts } = await observedRun(systemWith(heartbeat(seconds)), {
      faults: both,
    });
    expect({ violation, findings }).toEqual({ violation: null, findings: undefined });
    expect(counts.effectiveFaults).toEqual({ blackhole: 2 });
  });

  it('is spared while the program still holds another silent connection', async () => {
    const nodes = { hub: programWith(HUB), meter: programWith(POOL) };
    const { counts } = await observedRun(systemWith('', { nodes }), { faults: both });
    expect(counts.effectiveFaults).toEqual({ blackhole: 1 });
  });
});

describe('a silent connection', () => {
  it('is a violation if the program never notices it, and serves no later request', async () => {
    const { violation } = await observedRun(systemWith(''), { faults });
    expect(violation).toMatchObject({
      property: 'answers-in-the-end',
      message: 'A request is never served again after a connection has gone silent.',
      remedy: expect.stringContaining("faults: { except: ['blackhole'] }") as string,
    });
  });

  it('gives only a warning if one call hangs on it, and later ones are served', async () => {
    const nodes = { hub: programWith(HUB), meter: programWith(POOL) };
    const { violated, warnings, properties } = await outcomeOf('', { nodes });
    expect(violated).toBe(undefined);
    expect(properties.filter(({ undecided }) => undecided !== undefined)).toEqual([]);
    expect(warnings).toEqual([
      expect.stringContaining('meter never recovered from a silent connection to hub:7000'),
    ]);
  });

  it('passes if a slow heartbeat notices it, although the first final requests have hung', async () => {
    const { violated, warnings } = await outcomeOf(heartbeat(400));
    expect({ violated, warnings }).toEqual({ violated: undefined, warnings: [] });
  });

  it('does not extend the run if a heartbeat notices it in time', async () => {
    const { violated, warnings, virtualMicros, properties } = await outcomeOf(heartbeat(4));
    expect({ violated, warnings }).toEqual({ violated: undefined, warnings: [] });
    expect(virtualMicros).toBeLessThan(2 * MINUTE);
    expect(properties.find(({ id }) => id === 'answers-in-the-end')?.status).toBe('held');
  });

  it('extends the run until a slow heartbeat has noticed it', async () => {
    const { violated, warnings, virtualMicros } = await outcomeOf(heartbeat(240), { faults: ['blackhole'] });
    expect({ violated, warnings }).toEqual({ violated: undefined, warnings: [] });
    expect(Math.round(virtualMicros / MINUTE)).toBe(4);
  });

  it('is noticed by TCP keep-alive while it is idle, but not while data is unacknowledged', async () => {
    const guard = 'socket.setKeepAlive(true, 5000);';
    const idle = await observedRun(systemWith(guard), { faults, requests: [] });
    expect(idle.findings).toBe(undefined);
    expect((await outcomeOf(guard)).violated).toBe('answers-in-the-end');
  });

  it('gives a warning if the program only half-closes it, and waits for the peer', async () => {
    const { findings } = await observedRun(systemWith(heartbeat(4, 'own.end()')), { faults, requests: [] });
    expect(findings?.[0]?.text).toContain('it still waited for it to close 10 min later');
    expect(findings?.[0]?.remedy).toContain('Destroy the connection');
  });

  it('excuses no call that hangs after the program has given it up', async () => {
    const { violated } = await outcomeOf(heartbeat(4, 'isStopped = true; own.destroy()'));
    expect(violated).toBe('answers-in-the-end');
  });

  it.each([
    ['', 'survives-blackhole'],
    [heartbeat(4, 'isStopped = true; own.destroy()'), 'answers-in-the-end'],
  ])('is a violation if the system names the fault (%#)', async (guard, property) => {
    expect((await outcomeOf(guard, { faults: { also: ['blackhole'] } })).violated).toBe(property);
  });

  it.each([
    ['socket.setKeepAlive(true, 120_000);', undefined],
    ['', 'answers-in-the-end'],
  ])('after a power loss, fails a run only if keep-alive will not notice it: %j', async (guard, property) => {
    // This server acknowledges a request, and responds a second later.
    const hub = programWith(
      HUB.replace('.pipe(socket)', `.on('data', () => setTimeout(() => socket.write('pong'), 1000))`),
    );
    const system = defineSystem({
      nodes: { hub, meter: programWith(meter(guard)) },
      requests: { meter: [{ call: 'measure' }] },
    });
    const { violation } = await observedRun(system, {
      requests: [{ at: 58.5 * SECOND, node: 'meter', body: { call: 'measure' } }],
      faults: [{ at: 59 * SECOND, fault: { kind: 'crash', node: 'hub', for: SECOND / 2 } }],
    });
    expect(violation?.property).toBe(property);
  });

  it('stays silent when the server restarts, so that no RST ends it', async () => {
    const crash = { at: 3 * SECOND, fault: { kind: 'crash', node: 'hub', for: SECOND } } as const;
    const { findings } = await observedRun(systemWith(''), { faults: [...faults, crash], requests: [] });
    expect(findings?.map(({ kind }) => kind)).toEqual(['silent-connection']);
  });

  it.each<[SystemParts['faults'], number]>([
    [{}, 2],
    [['blackhole'], 12],
    [['crash'], 0],
    [{ except: ['blackhole'] }, 0],
  ])('with the faults %j, is the only fault of %d of 12 seeds', async (stated = {}, times) => {
    const system = systemWith('', { faults: stated });
    await loadPrograms(system);
    const plans = Array.from({ length: 12 }, (_, seed) =>
      system.generate(seed).plan.faults.map(({ fault }) => fault),
    );
    expect(plans.filter((plan) => plan.some(({ kind }) => kind === 'blackhole'))).toEqual(
      Array.from({ length: times }, (_, run) =>
        (run === times - 1 ? both : faults).map(({ fault }) => fault),
      ),
    );
  });
});

it('a node that the profiled run lacks gets the fault too', async () => {
  const [hub, first, second] = [HUB, meter(''), meter('')].map((text) => programWith(text));
  const system = defineSystem({
    settings: { meters: { kind: 'count', from: 1, to: 2, default: 1, summary: 'The number of meters.' } },
    nodes: ({ meters }) => ({ hub, first, ...(meters === 2 && { second }) }),
    faults: ['blackhole'],
  });
  await loadPrograms(system);
  const plans = Array.from(
    { length: 12 },
    (_, seed) => system.generate(seed, undefined, { meters: [2, 2] }).plan,
  );
  expect(JSON.stringify(plans)).toContain('"node":"second"');
});

/** Runs the meter beside a program that has no connection, and whose call hangs if `hasBug`. */
function besideSilence(guard: string, hasBug: boolean, hub = HUB) {
  const other = programWith(`export const work = () => ${hasBug ? 'new Promise(() => {})' : 'true'};`);
  const nodes = { hub: programWith(hub), meter: programWith(meter(guard)), other };
  const calls = [
    { at: 5 * SECOND, node: 'meter', body: { call: 'measure' } },
    { at: 8 * SECOND, node: 'other', body: { call: 'work' } },
  ];
  return observedRun(systemWith(guard, { nodes }), { faults, requests: calls });
}

testExcuse(WHILE_SILENT, { alone: () => besideSilence('', false), withBug: () => besideSilence('', true) });

/** This server has a lock, which its first connection holds until it is closed. */
const LOCKING_HUB = `let holder; ${HUB.replace('.pipe(socket)', ".on('data', (data) => (holder ??= socket) === socket && socket.write(data))")}`;
const ONE_RECONNECT = `if (performance.now() < 1000) { socket.write('ping'); ${heartbeat(4)} }`;

testExcuse(AFTER_SILENCE, {
  alone: () => besideSilence(ONE_RECONNECT, false, LOCKING_HUB),
  withBug: () => besideSilence(ONE_RECONNECT, true, LOCKING_HUB),
});

it('a hanging call is undecided, and not exempt, if nothing waits on the silent connection', async () => {
  const nodes = {
    hub: programWith(HUB),
    meter: programWith(`${meter('')} export const work = () => new Promise(() => {});`),
  };
  const requests = [{ at: 5 * SECOND, node: 'meter', body: { call: 'work' } }];
  const { properties } = await observedRun(systemWith('', { nodes }), { faults, requests });
  expect(properties.find(({ id }) => id === 'answers-in-the-end')?.undecided).toContain(AFTER_SILENCE.cause);
});

it.each([
  ['hangs by itself is undecided', 'measure().then(() => new Promise(() => {}))', true],
  ['waits for the same server is exempt', 'new Promise(() => socket.write(""))', false],
])('beside a silent connection, a call at a connected node that %s', async (_, work, isUndecided) => {
  const other = programWith(`${meter('')} let calls = 0; export const work = () => ${work};`);
  const nodes = { hub: programWith(HUB), meter: programWith(meter('')), other };
  const requests = [
    { at: 5 * SECOND, node: 'meter', body: { call: 'measure' } },
    ...[8, 55].map((at) => ({ at: at * SECOND, node: 'other', body: { call: 'work' } })),
  ];
  const { properties } = await observedRun(systemWith('', { nodes }), { faults, requests });
  expect(properties.find(({ id }) => id === 'answers-in-the-end')?.undecided !== undefined).toBe(isUndecided);
});

it('beside a silent connection, a call at a connected node that fails for good is a violation', async () => {
  const other = programWith(
    `${meter('')} let calls = 0; export const work = () => measure().then(() => calls++ === 0);`,
  );
  const nodes = { hub: programWith(HUB), meter: programWith(meter('')), other };
  const requests = [8, 55].map((at) => ({ at: at * SECOND, node: 'other', body: { call: 'work' } }));
  const { violation } = await observedRun(systemWith('', { nodes }), { faults, requests });
  expect(violation?.seen).toBe('work() returns false');
});

it('a connection that is given up late in the recovery excuses nothing after that', async () => {
  const guard = heartbeat(120, 'isStopped = true; own.destroy()');
  expect((await outcomeOf(guard, { faults: { also: ['blackhole'] } })).violated).toBe('answers-in-the-end');
});

/** A world in which the second of two connections from ann to db goes silent at second 2. */
function silenced(isNamed: boolean) {
  const world = new MockWorld(blackholeFamilies(isNamed)[0]);
  const [ann, bob, db] = [ANN, BOB, DB].map((node) => world.start(node));
  ann.connect(db, { awaitsResponse: true });
  const end = ann.connect(db);
  expect(hasSilenceInRecovery(world.worldView)).toBe(false);
  world.at(2).note(ANN, { kind: 'blackhole', client: ANN, server: DB, connection: end.id, address: 'db:80' });
  return { world, ann, bob, db, end };
}

it('disturbs the nodes that depend on a silent connection until that is given up', () => {
  const { world, ann, db } = silenced(false);
  const time = new UndisturbedTime(world.worldView);
  world.at(20);
  expect([ANN, BOB].map((node) => time.holdsSince(15 * SECOND, node))).toEqual([false, true]);
  for (const each of [ann, db] as MockProgram[]) each.kernel.ports.established.length = 0;
  world.at(30);
  expect([15, 25].map((since) => time.holdsSince(since * SECOND, ANN))).toEqual([false, true]);
});

it.each([
  [false, true, 'it still had it open 10 min later'],
  [true, false, 'it still waited for it to close 10 min later'],
  [true, true, undefined],
])(
  'counts a connection as given up once it is both half-closed (%s) and replaced (%s)',
  (isEnding, isReplaced, seen) => {
    const { world, ann, bob, db, end } = silenced(true);
    Object.assign(end, { isEnding });
    db.connect(ann);
    ann.connect(isReplaced ? db : bob);
    expect(world.end().violation?.seen).toBe(seen);
  },
);

it.each([
  [false, 4999, 602],
  [false, 5000, 152],
  [true, 5000, 602],
])(
  'shortens the wait of a busy run unless the fault is named (%s, %d events)',
  (isNamed, events, seconds) => {
    const { world } = silenced(isNamed);
    world.monitors[0].overtime?.(0);
    world.view.events += events;
    expect(world.end().view.now).toBe(seconds * SECOND);
    expect(world.exercised).toEqual(Number(isNamed));
  },
);

it.each([
  [true, 9, []],
  [true, 10, ['liveness']],
  [false, 9, ['liveness', 'objective-outage']],
])(
  'if the fault is named (%s) and the connection closes just after second %d, excuses %j',
  (isNamed, seconds, expected) => {
    const { world, ann } = silenced(isNamed);
    world.at(seconds);
    ann.kernel.ports.established.pop();
    world.end();
    const kinds = {
      liveness: 'eventually',
      'survives-blackhole': 'eventually',
      'objective-outage': 'always',
      safety: 'always',
    };
    const excused = Object.entries(kinds).filter(([id, kind]) =>
      world.monitors[0].excuseFor?.({ id, kind }, { node: ANN }),
    );
    expect(excused.map(([id]) => id)).toEqual(expected);
  },
);

it.each([
  [false, AFTER_SILENCE],
  [true, WHILE_SILENT],
])(
  'exempts a violation without a node only if all programs are linked to the silence (%s)',
  (isLinked, excuse) => {
    const { world, end } = silenced(false);
    end.awaitsResponse = true;
    if (isLinked) world.emit('onSend', BOB, DB);
    expect(
      world.monitors[0].excuseFor?.({ id: 'answers-in-the-end', kind: 'eventually' }, { node: null }),
    ).toBe(excuse);
  },
);
