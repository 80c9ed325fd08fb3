import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { CRASH_MECHANISMS, missingListener } from '../experiments/lab/crash-mechanisms.ts';
import { AgentProcess } from '../in-place/testing/agent-process.ts';
import type { Tools } from '../in-place/testing/agent-tools.ts';
import { eventually } from '../in-place/testing/eventually.ts';

const files = {
  'bug.js': `${'\n'.repeat(11)}module.exports = () => { throw new Error(' broken\\ndetails'); };`,
};
const HOUR_MS = 3_600_000;

/** Throws an uncaught error, and returns whether a listener of the process has received it. */
async function throwWithListener({ require }: Tools) {
  let isHeard = false;
  process.once('uncaughtException', () => (isHeard = true));
  setImmediate(require(`${process.cwd()}/bug.js`));
  await new Promise(setImmediate);
  process.removeAllListeners('uncaughtException');
  return isHeard;
}

describe('the agent of a service', () => {
  const tests = new AgentProcess({ files });
  const status = () => tests.agent.call('status', HOUR_MS);

  it('reports what the process has left to do', async () => {
    const becomes = (pending: string, restMs = 10) =>
      eventually(async () => {
        // The process must rest between two samples of its processor time.
        await new Promise((resolve) => setTimeout(resolve, (restMs *= 2)));
        return (await status()).pending === pending;
      });
    await tests.run(
      ({ from }: Tools, ms: number) =>
        void [
          setTimeout(Object, ms + 1),
          setTimeout(Object, ms).unref(),
          from('/node_modules/pg-pool/index.js', setTimeout, Object, ms),
        ],
      HOUR_MS,
    );
    await tests.copy((_: Tools, ms: number) => void setTimeout(Object, ms), HOUR_MS);
    await becomes('nothing');
    await tests.run((_: Tools, ms: number) => void setInterval(Object, ms), HOUR_MS);
    await becomes('intervals');
    await tests.run(({ kept }: Tools, ms: number) => void (kept.timer = setTimeout(Object, ms)), HOUR_MS);
    for (let sample = 0; sample < 3; sample += 1) await becomes('work');
    await tests.run(({ kept }: Tools) => clearTimeout(kept.timer));
    await becomes('intervals');
  });

  it.each([
    [
      'broken at bug.js:12',
      CRASH_MECHANISMS.uncaughtException,
      ({ require }: Tools) => void setImmediate(require('./bug.js')),
    ],
    [
      'broken at bug.js:12',
      CRASH_MECHANISMS.unhandledRejection,
      ({ require }: Tools) => void Promise.resolve().then(require('./bug.js')),
    ],
    [
      'lost',
      missingListener('Stream'),
      ({ require }: Tools) =>
        void setImmediate(() => new (require('node:stream'))().emit('error', new Error('lost'))),
    ],
    ['exit code 3', CRASH_MECHANISMS.exit, () => process.exit(3)],
  ])('survives and reports a crash: %s, because %s', async (error, mechanism, code) => {
    await tests.paused('neighbour', () => tests.copy(code));
    expect(tests.reports).toEqual([{ error, mechanism }]);
  });

  it("reports a driver's error event without throwing into the driver", async () => {
    const emitErrors = ({ require, connect }: Tools, port: number) =>
      new Promise((resolve) => {
        const Stream = require('node:stream');
        connect(port, '/node_modules/pg/lib/client.js').on('connect', () => {
          new Stream().emit('error', new Error('lost'));
          new Stream().on('error', resolve).emit('error', 'heard');
        });
      });
    expect(await tests.paused('neighbour', () => tests.run(emitErrors, tests.sinkPort))).toBe('heard');
    expect(tests.reports).toEqual([{ error: 'lost', mechanism: missingListener('Stream') }]);
  });

  it('reports no error that the service would survive', async () => {
    expect(await tests.run(throwWithListener)).toBe(true);
    await tests.paused('neighbour', async () => {
      expect(await tests.run(throwWithListener)).toBe(false);
      expect(await tests.run(() => process.emit('unhandledRejection', new Error('of Bluebird'), {}))).toBe(
        true,
      );
      expect(
        await tests.run(({ require }: Tools) =>
          new (require('node:stream'))().emit('error', new Error('caught')),
        ),
      ).toBe('thrown: caught');
    });
    expect(tests.reports).toEqual([]);
  });

  it('releases only the connections that copies have left checked out', async () => {
    const checkOut = ({ require, kept }: Tools, name: string) => {
      const client = new (require('node:events'))();
      const internals = {
        _clients: [client],
        _idle: name === 'returned' ? [{ client }] : [],
        _remove: () => (kept.released ??= []).push(name),
        _pulseQueue() {},
      };
      Object.assign(new (require('node:events'))(), name === 'of no pool' ? {} : internals).emit(
        'acquire',
        client,
      );
    };
    await tests.paused('neighbour', async () => {
      await tests.request(checkOut, 'of a test');
      for (const name of ['leaked', 'returned', 'of no pool']) await tests.copy(checkOut, name);
      await tests.agent.call('releaseConnections');
    });
    expect(await tests.run(({ kept }: Tools) => kept.released)).toEqual(['leaked']);
  });

  it('follows node:test, and ends the process on request with its exit code', async () => {
    expect((await status()).tests).toBe('unknown');
    await tests.run(
      ({ require, kept }: Tools) =>
        new Promise(
          (started) => void require('node:test')('waits', (_test, done) => started(void (kept.done = done))),
        ),
    );
    expect((await status()).tests).toBe('running');
    await tests.run(({ kept }: Tools) => kept.done());
    await eventually(async () => (await status()).tests === 'over');
    await tests.run(
      () => void Object.assign(process, { exitCode: 5 }).on('beforeExit', (code) => process.exit(code + 1)),
    );
    void tests.agent.call('exit');
    expect(await once(tests.child, 'exit')).toEqual([6, null]);
  });
});

describe.each([
  ['node_modules/mocha/bin/mocha.js', '/mocha/lib/runnable.js', false, 'running'],
  ['node_modules/vitest/dist/workers/forks.js', '/@vitest/runner/index.js', true, 'unknown'],
])('the agent in %s', (script, runnerFile, isWorker, state) => {
  const tests = new AgentProcess({ script, files });

  it("hides a pause from the runner's clock only", async () => {
    const read = (file: string) =>
      tests.run(
        ({ require }: Tools, caller: string, isVitest: boolean) =>
          require('node:vm').runInThisContext(
            `[${isVitest ? 'Date.now()' : '+new Date()'}, +new Date(5)]`,
            caller,
          ),
        file,
        isWorker,
      );
    const began = Date.now();
    let hidden = 0;
    /** The bounds hold on a machine of any speed, apart from rounding. */
    async function expectHidden(): Promise<void> {
      const before = Date.now();
      const [[ofRunner, fixed], [ofService]] = [await read(runnerFile), await read('/service.js')];
      expect(ofRunner).toBeGreaterThanOrEqual(began - 3);
      expect(ofRunner).toBeLessThanOrEqual(ofService - hidden + 3);
      expect(ofService).toBeGreaterThanOrEqual(before);
      expect(fixed).toBe(5);
    }
    await tests.paused('bystander', async () => {
      const pausedAt = Date.now();
      await eventually(() => (hidden = Date.now() - pausedAt) > 40);
      await tests.paused('bystander', expectHidden);
    });
    await expectHidden();
  });

  it('knows the runner, and reports a crash in spite of its listener', async () => {
    const { agent, worker } = tests.agent.identity;
    expect(worker).toEqual(isWorker ? agent : null);
    expect((await tests.agent.call('status', 0)).tests).toEqual(state);
    expect(
      await tests.run(({ require }: Tools) =>
        String(require('node:child_process').execSync('printf %s "$LOCKSTEP_IN_PLACE_WORKER"', { env: {} })),
      ),
    ).toBe(worker ?? '');
    expect(await tests.paused('neighbour', () => tests.run(throwWithListener))).toBe(false);
    expect(tests.reports).toHaveLength(1);
  });
});
