import { expect, it, onTestFinished, vi } from 'vitest';
import { resultOf } from '../../../cli/testing/fake-backend.ts';
import { queueAddress } from '../../backend/queue-address.ts';
import type { CampaignRequest } from '../../backend/run-request.ts';
import type { Host } from '../../host/host.ts';
import { NO_PROGRESS } from '../../host/progress.ts';
import type { WorkDone } from '../../host/progress.ts';
import { fakeThreads } from '../../testing/fake-threads.ts';
import { CAMPAIGN, failingBackend, temporarySandbox, withoutTimes } from '../../testing/scripted-campaign.ts';
import { runCampaign } from '../campaign.ts';
import { QueueServer } from './queue-server.ts';
import { runWorker } from './run-worker.ts';
import { runsByWorkers } from './runs-by-workers.ts';
import { MemoryQueues } from './testing/memory-queue.ts';
import { onVirtualClock } from './testing/virtual-timers.ts';
import { pause } from './until-pressed.ts';

const queue = queueAddress('redis://queue');
const TITLE = 'chaos, seeds 1..24';

/** A machine whose threads need `taskMs` for each task. */
function machineOn(clock: () => number, changes: Partial<Host> = {}, taskMs = (_task: string) => 300) {
  const [sandbox, backend] = [temporarySandbox(), failingBackend()];
  const [lines, updates]: [string[], WorkDone[]] = [[], []];
  const log = (line: string): void => void lines.push(line);
  const host: Host = {
    ...sandbox.host(),
    clock,
    progress: {
      ...NO_PROGRESS,
      notes: (all) => all?.forEach(log),
      status: log,
      warning: log,
      work: () => ({ update: (state) => void updates.push(state), end() {} }),
    },
    // A worker takes one job more than it has threads.
    startThreads: (options) =>
      fakeThreads(host, backend, { schedule: (done, task = '') => pause(taskMs(task)).then(() => done) })({
        ...options,
        size: options.size + 1,
      }),
    ...changes,
  };
  return {
    backend,
    lines,
    updates,
    pressCtrlC: () => sandbox.pressCtrlC(),
    work: () => runWorker({ queue, jobs: null }, host, backend),
    start: (rest: Partial<CampaignRequest> = {}) =>
      runCampaign({ ...CAMPAIGN, queue, ...rest }, host, backend, {}, (course) =>
        runsByWorkers(course, queue, backend),
      ),
  };
}

/** Runs a test on a virtual clock, with a queue server in memory. */
function inFleet(test: (clock: () => number, queues: MemoryQueues) => Promise<void>): Promise<void> {
  const queues = new MemoryQueues();
  const connect = vi
    .spyOn(QueueServer, 'connect')
    .mockImplementation((address, log) => Promise.resolve(new QueueServer(address, queues.client(), log)));
  onTestFinished(() => connect.mockRestore());
  return onVirtualClock((clock) =>
    Promise.race([test(clock, queues), pause(600_000).then(() => expect.unreachable('the fleet hangs'))]),
  );
}

async function onOneMachine(rest: Partial<CampaignRequest> = {}, backend = failingBackend()) {
  return withoutTimes(
    (await runCampaign({ ...CAMPAIGN, ...rest }, temporarySandbox().host(), backend)).summary,
  );
}

it.each<[Partial<CampaignRequest>, string]>([
  [{}, ', 3 failures shrunk'],
  [{ shrinkMs: 0 }, ''],
  [{ scenario: './own.yaml' }, ', 3 failures shrunk'],
  [{ scenario: '../outside.yaml' }, ''],
])("gives the result of one machine for %j, and the worker reports '%s'", (request, shrunk) =>
  inFleet(async (clock, queues) => {
    const [starter, worker] = [machineOn(clock), machineOn(clock)];
    if (shrunk !== '') starter.backend.shrinks = 0;
    const working = worker.work();
    const { summary } = await starter.start(request);
    expect(withoutTimes(summary)).toEqual(await onOneMachine(request));
    expect(summary.failures.flatMap(({ seed, files }) => (files.trace === undefined ? seed : []))).toEqual([
      18, 21,
    ]);
    expect(starter.lines).toEqual(request.shrinkMs === 0 ? [] : ['shrinking 2 failures']);
    expect(queues.jobIds).toEqual([]);
    await pause(3000);
    const title = TITLE.replace('chaos', request.scenario ?? 'chaos');
    expect(worker.lines.slice(1)).toEqual([`joined ${title}`, `24 runs completed for ${title}${shrunk}`]);
    worker.pressCtrlC();
    await working;
  }),
);

it('says once why each worker refuses, and that none is connected', () =>
  inFleet(async (clock) => {
    const [starter, edited, other] = [machineOn(clock), machineOn(clock), machineOn(clock)];
    const refusing = [machineOn(clock, { programDigest: 'old' }), edited, other];
    edited.backend.scenarioDigest = 'edited';
    [starter.backend.inputs, other.backend.inputs] = [{ LIMIT: 'a' }, { LIMIT: 'b' }];
    const ended = starter.start({ to: 2 });
    for (const each of refusing) void each.work();
    await pause(20_000);
    expect(starter.lines).toEqual(
      [
        /cannot join.*different build/,
        /cannot join.*\(edited\)/,
        /cannot join.*LIMIT/,
        /^no worker is connected/,
      ].map((pattern) => expect.stringMatching(pattern) as unknown),
    );
    expect(starter.updates[3]?.workers).toBeUndefined();
    expect(starter.updates.at(-1)?.workers).toBe(0);
    void machineOn(clock).work();
    expect(withoutTimes((await ended).summary)).toEqual(await onOneMachine({ to: 2 }));
    expect(refusing.flatMap(({ backend }) => backend.runs)).toEqual([]);
  }));

it('ends five minutes after a worker has given another result for the announced seed', () =>
  inFleet(async (clock) => {
    const [starter, other] = [machineOn(clock), machineOn(clock)];
    other.backend.outcome = (seed) => ({ ...resultOf(seed, false), hash: 'other' });
    void other.work();

    await expect(starter.start()).rejects.toMatchObject({
      kind: 'usage',
      message: expect.stringMatching(/no worker has joined.*seed 1 passed.*the hash other here/) as unknown,
    });

    expect(Math.floor(clock() / 60_000)).toBe(5);
    expect(other.backend.runs.map(({ seed }) => seed)).toEqual([1]);
  }));

it('waits for a slow worker that has joined after a refusal', () =>
  inFleet(async (clock) => {
    void machineOn(clock, { programDigest: 'old' }).work();
    void machineOn(clock, {}, (task) => (task.includes('isRerun') ? 1 : 400_000)).work();

    const { summary } = await machineOn(clock).start({ to: 1 });

    expect(summary.seeds.done).toBe(1);
  }));

it('ends if a sampled run of a worker has another result here', () =>
  inFleet(async (clock) => {
    const worker = machineOn(clock);
    const { outcome } = worker.backend;
    worker.backend.outcome = (seed) => ({ ...outcome(seed), ...(seed > 3 && { outcomeHash: 'other' }) });
    void worker.work();

    await expect(machineOn(clock).start()).rejects.toThrow(/^seed 8 passed .*other on a worker, but passed/);
  }));

it('says again why a worker refuses when the campaign is restarted', () =>
  inFleet(async (clock) => {
    void machineOn(clock, { programDigest: 'old' }).work();
    for (const starter of [machineOn(clock), machineOn(clock)]) {
      void pause(4000).then(starter.pressCtrlC);
      await starter.start({ to: 2 });
      expect(starter.lines).toEqual([expect.stringMatching(/cannot join.*different build/)]);
      await pause(2000);
    }
  }));

it('counts the runs behind a slow one as progress, and does not repeat them after Ctrl-C', () =>
  inFleet(async (clock, queues) => {
    const [starter, second] = [machineOn(clock), machineOn(clock)];
    const first = machineOn(clock, {}, (task) => (task.includes('"from":20,') ? 20_000 : 300));
    void first.work();
    void pause(15_000).then(starter.pressCtrlC);
    expect(await starter.start({ shrinkMs: 0 })).toMatchObject({
      isCutShort: true,
      summary: { seeds: { done: 19 } },
    });
    expect(starter.updates.at(-1)).toMatchObject({ done: 23, workers: 1 });
    expect(starter.lines).toEqual([]);
    expect(queues.jobIds).not.toContain('runs-1');
    first.pressCtrlC();
    await pause(15_000);
    void second.work();
    expect(withoutTimes((await starter.start({ shrinkMs: 0 })).summary)).toEqual(
      await onOneMachine({ shrinkMs: 0 }),
    );
    expect(new Set(second.backend.runs.map(({ seed }) => seed))).toEqual(new Set([1, 20]));
  }));

it('takes no result from an earlier attempt whose system read other inputs', () =>
  inFleet(async (clock) => {
    const earlier = [machineOn(clock), machineOn(clock)];
    const [starter, worker] = [machineOn(clock), machineOn(clock)];
    for (const { backend } of earlier) {
      backend.inputs = { LIMIT: 'a' };
      backend.outcome = (seed) => resultOf(seed, false);
    }
    for (const { backend } of [starter, worker]) backend.inputs = { LIMIT: 'b' };
    void earlier[1]?.work();
    const interrupted = earlier[0]?.start({ to: 3 });
    await pause(1400);
    for (const each of earlier) each.pressCtrlC();
    await interrupted;
    void worker.work();

    const { summary } = await starter.start({ to: 3 });

    expect(withoutTimes(summary)).toEqual(await onOneMachine({ to: 3 }));
  }));

it("refuses a worker's runs that have read another value of an input, and takes those of the next attempt", () =>
  inFleet(async (clock) => {
    const [starter, other, same] = [machineOn(clock), machineOn(clock), machineOn(clock)];
    starter.backend.unreadInputs = { LIMIT: 'b' };
    other.backend.inputs = { LIMIT: 'a' };
    other.backend.outcome = (seed) => resultOf(seed, false);
    same.backend.inputs = { LIMIT: 'b' };
    void other.work();

    await expect(starter.start({ to: 3 })).rejects.toThrow(
      "LIMIT, which chaos reads, differs between this machine and a worker's runs",
    );
    other.pressCtrlC();
    await pause(3000);
    void same.work();
    const { summary } = await starter.start({ to: 3 });

    expect(withoutTimes(summary)).toEqual(await onOneMachine({ to: 3 }));
  }));

it('notes each finished job and each collected result as progress, which prolongs the wait for a refusing server', () =>
  inFleet(async (clock) => {
    const noted = vi.spyOn(QueueServer.prototype, 'noteProgress');
    onTestFinished(() => noted.mockRestore());
    void machineOn(clock).work();

    await machineOn(clock).start({ to: 2, shrinkMs: 0 });

    const servers = [...new Set(noted.mock.contexts)];
    const notesByMachine = servers.map(
      (server) => noted.mock.contexts.filter((each) => each === server).length,
    );
    expect(notesByMachine).toEqual([2, 2]);
  }));

it('stops at Ctrl-C while the first connection gets no response', () =>
  inFleet(async (clock) => {
    vi.spyOn(QueueServer, 'connect').mockImplementation(() => new Promise(() => undefined));
    const [starter, worker] = [machineOn(clock), machineOn(clock)];
    for (const each of [starter, worker]) void pause(1000).then(each.pressCtrlC);
    expect(await Promise.allSettled([starter.start(), worker.work()])).toMatchObject([
      { status: 'rejected', reason: { kind: 'interrupted' } },
      { status: 'fulfilled' },
    ]);
  }));

it('ends although an equal campaign on another machine is interrupted', () =>
  inFleet(async (clock) => {
    const other = machineOn(clock);
    const ended = machineOn(clock).start({ to: 2 });
    void pause(3000).then(other.pressCtrlC);
    await other.start({ to: 2 });
    void machineOn(clock).work();
    expect(withoutTimes((await ended).summary)).toEqual(await onOneMachine({ to: 2 }));
  }));

it.each([
  ['vote-twice', null, 'with --mutant vote-twice'],
  [null, 'vote-twice', 'without --mutant'],
])('tells a worker to start as the campaign did, with the known bug %s', (own, other, advice) =>
  inFleet(async (clock) => {
    const starter = machineOn(clock, { mutant: own });
    const worker = machineOn(clock, { mutant: other, programDigest: 'other' });
    void worker.work();
    void pause(3000).then(starter.pressCtrlC);
    await starter.start({ to: 2 });
    expect(worker.lines.slice(1)).toEqual([
      expect.stringContaining(`it was started ${advice}`),
      expect.stringContaining(`worker ${advice}.`),
    ]);
  }),
);

it('runs each seed once if ranges take too long and are split', () =>
  inFleet(async (clock) => {
    const tasks: string[] = [];
    const worker = machineOn(
      () => worker.backend.runs.length * 6000,
      {},
      (task) => (tasks.push(task), 1),
    );
    worker.backend.outcome = (seed) => resultOf(seed, false);
    void worker.work();
    const request = { from: 11, to: 140 };
    const starter = machineOn(clock);
    starter.backend.outcome = worker.backend.outcome;
    const { summary } = await starter.start(request);
    // The worker reproduces the first seed, and each of its two threads repeats its first run.
    expect(worker.backend.runs).toHaveLength(133);
    expect(tasks.join()).toMatch(/"from":11,"to":13.*"from":1[23],"to":13/);
    expect(withoutTimes(summary)).toEqual(await onOneMachine(request, worker.backend));
  }));

it('lets only an idle worker move to another campaign', () =>
  inFleet(async (clock) => {
    const [busy, idle] = [
      machineOn(clock, {}, (task) => (task.includes('isRerun') ? 1 : 60_000)),
      machineOn(clock),
    ];
    void machineOn(clock).start({ shrinkMs: 0 });
    await pause(100);
    void busy.work();
    await pause(100);
    void idle.work();
    await pause(20_000);
    expect(idle.lines.slice(1)).toEqual([`joined ${TITLE}`]);
    await machineOn(clock).start({ to: 2 });
    expect(idle.lines.slice(2, 4)).toEqual([`22 runs completed for ${TITLE}`, 'joined chaos, seeds 1..2']);
    await pause(3000);
    expect(busy.lines.slice(1)).toEqual([`joined ${TITLE}`]);
  }));

it('shrinks a failure itself if the last worker leaves', () =>
  inFleet(async (clock) => {
    const worker = machineOn(clock, {}, (task) => (task.includes('smallest') ? 60_000 : 1));
    void worker.work();
    void pause(10_000).then(worker.pressCtrlC);
    const { summary } = await machineOn(clock).start({ to: 3 });
    expect(withoutTimes(summary)).toEqual(await onOneMachine({ to: 3 }));
  }));

it('warns of a failure that a worker could not shrink', () =>
  inFleet(async (clock) => {
    const [starter, worker] = [machineOn(clock), machineOn(clock)];
    worker.backend.shrinks = 0;
    void worker.work();
    expect((await starter.start({ to: 3 })).summary.failures[0]).not.toHaveProperty('shrunk');
    expect(starter.lines.at(-1)).toContain('cannot be written as a scenario file');
  }));

it('reports failures without files after Ctrl-C during their rerun', () =>
  inFleet(async (clock) => {
    const starter = machineOn(clock);
    const { outcome } = starter.backend;
    starter.backend.outcome = (seed) => (seed === 3 && starter.pressCtrlC(), outcome(seed));
    void machineOn(clock).work();
    const { summary, isCutShort } = await starter.start({ to: 6 });
    expect(isCutShort).toBe(false);
    expect(summary.failures.map(({ files }) => files)).toEqual([{}, {}]);
  }));

it.each([
  [
    'starter',
    /seed 3 .* after 100 events on a worker, and passed after 100 here/,
    () => ({ ...resultOf(3, false), events: 100 }),
  ],
  ['starter', /and violated after 7 here/, () => ({ ...resultOf(3, true), events: 7 })],
  ['starter', /internal error.* seed 3 .*a bug/, () => expect.fail('a bug')],
  ['worker', /internal error.* seed 3 .*a bug/, () => expect.fail('a bug')],
] as const)('ends because of the %s with %s, and empties the queue', (name, message, outcome) =>
  inFleet(async (clock, queues) => {
    const machines = { starter: machineOn(clock), worker: machineOn(clock) };
    const usual = machines[name].backend.outcome;
    machines[name].backend.outcome = (seed) => (seed === 3 ? outcome() : usual(seed));
    void machines.worker.work();
    await expect(machines.starter.start({ to: 3 })).rejects.toThrow(message);
    expect(queues.jobIds).toEqual([]);
  }),
);

it('ends if the traced rerun of a failure has another result', () =>
  inFleet(async (clock) => {
    const { backend, start } = machineOn(clock);
    const { outcome } = backend;
    backend.outcome = (seed) => ({
      ...outcome(seed),
      ...(seed === 3 && { hash: String(backend.runs.length) }),
    });
    void machineOn(clock).work();
    await expect(start({ to: 3 })).rejects.toMatchObject({ kind: 'nondeterminism' });
  }));

it('does not split ranges that are quick', () =>
  inFleet(async (clock) => {
    let tasks = 0;
    const worker = machineOn(
      () => clock() + 60_000,
      {},
      () => ((tasks += 1), 1),
    );
    worker.backend.outcome = (seed) => resultOf(seed, false);
    void worker.work();
    const starter = machineOn(clock);
    starter.backend.outcome = worker.backend.outcome;
    await starter.start({ to: 70 });
    expect(tasks).toBeLessThan(70);
  }));
