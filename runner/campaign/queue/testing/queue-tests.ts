import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { resultOf } from '../../../../cli/testing/fake-backend.ts';
import { QueueMachine } from './machine.ts';
import { PASSWORD } from './redis-server.ts';

/** A server that keeps queues. */
interface TestedServer {
  readonly url: string;
  remove(): Promise<void>;
}

const CAMPAIGN = ['--seeds', '1..200', '--json'];

/**
 * Defines the tests that every kind of queue server must pass. Returns a factory of machines for further
 * tests.
 */
export function queueTests(start: () => Promise<TestedServer>): () => QueueMachine {
  let server: TestedServer;
  const machines: QueueMachine[] = [];
  const machine = (): QueueMachine => {
    const made = new QueueMachine(server.url);
    machines.push(made);
    return made;
  };

  beforeAll(async () => {
    server = await start();
  });
  afterAll(() => server.remove());
  afterEach(async () => {
    for (const each of machines.splice(0)) {
      await each.leave();
      each.remove();
      expect(each.stdout + each.stderr).not.toContain(PASSWORD);
    }
  });

  it('resumes an interrupted campaign from the finished ranges', async () => {
    const starter = machine();
    const first = machine();
    first.backend.outcome = (seed) => {
      if (seed === 100) starter.pressCtrlC();
      return resultOf(seed, seed === 7);
    };
    first.begin();
    expect(await starter.start(...CAMPAIGN)).toBe(130);
    await first.waitForOutput('runs completed for chaos');
    await first.leave();
    const second = machine().begin();
    expect(await starter.start(...CAMPAIGN)).toBe(1);
    const alone = machine();
    expect(await alone.run(alone.backend, ...CAMPAIGN)).toBe(1);
    expect(starter.document).toEqual(alone.document);
    expect(second.backend.runs.length).toBeLessThan(150);
  });

  it('makes a worker with different code refuse the campaign, and names the difference', async () => {
    const [old, edited, other, right, starter] = [machine(), machine(), machine(), machine(), machine()];
    for (const each of [edited, right, starter]) each.backend.inputs = { 'the variable LIMIT': 'a1' };
    other.backend.inputs = { 'the variable LIMIT': 'b2' };
    old.codeDigest = '0ld0000000000000';
    edited.backend.scenarioDigest = 'ed17ed';
    old.begin();
    edited.begin();
    other.begin();
    const ended = starter.start(...CAMPAIGN);
    await old.waitForOutput(
      'not joining chaos, seeds 1..200: it was started with a different build of Lockstep (c0de00000000c0de) than this worker has (0ld0000000000000)',
    );
    await edited.waitForOutput(
      'chaos, or a file that it needs, differs between this machine (ed17ed) and the campaign (5ce7a310)',
    );
    await other.waitForOutput(
      'the variable LIMIT, which chaos reads, differs between this machine and the campaign',
    );
    // The order in which the workers refuse is not determined.
    for (const reason of [/cannot join: .*a different build/, /cannot join: .*differs between this machine/])
      await expect.poll(() => starter.stderr, { timeout: 20_000 }).toMatch(reason);
    right.begin();
    expect(await ended).toBe(1);
    expect([old, edited, other].map(({ backend }) => backend.runs.length)).toEqual([0, 0, 0]);
  });

  it('ends the campaign at a run without a verdict, as a single machine does', async () => {
    const [worker, starter, alone] = [machine(), machine(), machine()];
    worker.backend.outcome = alone.backend.outcome = (seed) => {
      if (seed === 120) throw new Error('the simulator has a bug');
      return resultOf(seed, false);
    };
    worker.begin();
    expect(await starter.start('--seeds', '1..200', '--quiet')).toBe(5);
    expect(await alone.run(alone.backend, '--seeds', '1..200', '--quiet')).toBe(5);
    const [sentence = ''] = alone.stderr.split('\n');
    expect(sentence).toContain('seed 120');
    expect(starter.stderr).toContain(sentence);
    expect(starter.stdout.replace(/ in .*/, '')).toBe(alone.stdout.replace(/ in .*/, ''));
  });

  it('splits a range that takes too long into parts', async () => {
    const [worker, starter, alone] = [machine(), machine(), machine()];
    worker.tickMs = 4_000;
    worker.begin();
    expect(await starter.start(...CAMPAIGN)).toBe(1);
    expect(await alone.run(alone.backend, ...CAMPAIGN)).toBe(1);
    expect(starter.document).toEqual(alone.document);
  });

  return machine;
}
