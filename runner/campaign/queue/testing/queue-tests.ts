import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { resultOf } from '../../../../cli/testing/fake-backend.ts';
import { Machine } from './machine.ts';
import { PASSWORD } from './redis-server.ts';

/** A server that keeps queues. */
interface TestedServer {
  readonly url: string;
  remove(): Promise<void>;
}

const CAMPAIGN = ['--seeds', '1..200', '--json'];

/** What must hold whichever server keeps the queue. Returns how a test gets a machine. */
export function queueTests(start: () => Promise<TestedServer>): () => Machine {
  let server: TestedServer;
  const machines: Machine[] = [];
  const machine = (): Machine => {
    const made = new Machine(server.url);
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

  it('a campaign that was stopped goes on with what is done', async () => {
    const starter = machine();
    const first = machine();
    first.backend.outcome = (seed) => {
      if (seed === 100) starter.pressCtrlC();
      return resultOf(seed, seed === 7);
    };
    first.begin();
    expect(await starter.start(...CAMPAIGN)).toBe(130);
    await first.says('runs completed for chaos');
    await first.leave();
    const second = machine().begin();
    expect(await starter.start(...CAMPAIGN)).toBe(1);
    const alone = machine();
    expect(await alone.run(alone.backend, ...CAMPAIGN)).toBe(1);
    expect(starter.document).toEqual(alone.document);
    expect(second.backend.runs.length).toBeLessThan(150);
  });

  it('a worker refuses a campaign with other code, and says what differs', async () => {
    const [old, edited, other, right, starter] = [machine(), machine(), machine(), machine(), machine()];
    for (const each of [edited, right, starter]) each.backend.inputs = { 'the variable LIMIT': 'a1' };
    other.backend.inputs = { 'the variable LIMIT': 'b2' };
    old.codeDigest = '0ld0000000000000';
    edited.backend.scenarioDigest = 'ed17ed';
    old.begin();
    edited.begin();
    other.begin();
    const ended = starter.start(...CAMPAIGN);
    await old.says(
      'not joining chaos, seeds 1..200: it was started with a different build of Lockstep (c0de00000000c0de) than this worker has (0ld0000000000000)',
    );
    await edited.says(
      'chaos, or a file that it needs, differs between this machine (ed17ed) and the campaign (5ce7a310)',
    );
    await other.says('the variable LIMIT, which chaos reads, differs between this machine and the campaign');
    // Which of the workers comes first is open.
    for (const reason of [/cannot join: .*a different build/, /cannot join: .*differs between this machine/])
      await expect.poll(() => starter.stderr, { timeout: 20_000 }).toMatch(reason);
    right.begin();
    expect(await ended).toBe(1);
    expect([old, edited, other].map(({ backend }) => backend.runs.length)).toEqual([0, 0, 0]);
  });

  it('a run without a verdict ends the campaign as it does on one machine', async () => {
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

  it('long ranges are made in parts', async () => {
    const [worker, starter, alone] = [machine(), machine(), machine()];
    worker.tickMs = 4_000;
    worker.begin();
    expect(await starter.start(...CAMPAIGN)).toBe(1);
    expect(await alone.run(alone.backend, ...CAMPAIGN)).toBe(1);
    expect(starter.document).toEqual(alone.document);
  });

  return machine;
}
