import { pbkdf2, pbkdf2Sync } from 'node:crypto';
import { stat } from 'node:fs';
import { access } from 'node:fs/promises';
import { Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { contexts, newContext } from './context.ts';
import { PendingWork } from './pending-work.ts';

const HOUR_MS = 3_600_000;

function track() {
  const work = new PendingWork();
  work.start();
  onTestFinished(() => work.stop());
  return {
    work,
    inCopy: <T>(code: () => T): T => contexts.run(newContext(1, true), code),
    isIdle: (withinMs = 0, request = 1) => work.isIdle({ requests: [request], since: 1, withinMs }),
  };
}

it('counts a timer only for its own request, while it is set, and if it is due in time', async () => {
  const { inCopy, isIdle } = track();
  const timer = inCopy(() => setTimeout(() => undefined, HOUR_MS));
  const whileSet = {
    dueInTime: await isIdle(2 * HOUR_MS),
    dueTooLate: await isIdle(HOUR_MS / 2),
    ofOtherRequest: await isIdle(2 * HOUR_MS, 2),
  };
  clearTimeout(timer);
  expect({ ...whileSet, afterClear: await isIdle(2 * HOUR_MS) }).toEqual({
    dueInTime: false,
    dueTooLate: true,
    ofOtherRequest: true,
    afterClear: true,
  });
});

it('counts jobs in the thread pool until they have ended, but no synchronous job', async () => {
  const { inCopy, isIdle } = track();
  inCopy(() => pbkdf2Sync('secret', 'salt', 1, 8, 'sha1'));
  expect(await isIdle()).toBe(true);
  let isWanted = true;
  const ended = new Promise<void>((resolve) => {
    const hash = (): void => (isWanted ? pbkdf2('secret', 'salt', 1, 8, 'sha1', hash) : resolve());
    inCopy(hash);
  });
  expect(await isIdle()).toBe(false);
  isWanted = false;
  await ended;
  expect(await isIdle()).toBe(true);
});

it('counts a write to a socket until the reply', async () => {
  const { work, inCopy, isIdle } = track();
  const socket = new Socket();
  inCopy(() => work.sent(socket));
  expect(await isIdle()).toBe(false);
  work.received(socket);
  expect(await isIdle()).toBe(true);
});

it.each<[string, (next: () => void) => unknown]>([
  ['immediates', (next) => setImmediate(next)],
  ['file operations with callbacks', (next) => stat('.', next)],
  ['file operations with promises', (next) => access('.').then(next)],
])('counts a chain of %s until it has ended', async (_, begin) => {
  const { inCopy, isIdle } = track();
  let isWanted = true;
  const ended = new Promise<void>((resolve) => {
    const next = (): unknown => (isWanted ? begin(next) : resolve());
    inCopy(next);
  });
  const meanwhile = await isIdle();
  isWanted = false;
  await ended;
  expect({ whileRunning: meanwhile, afterEnd: await isIdle() }).toEqual({
    whileRunning: false,
    afterEnd: true,
  });
});

it('awaits a reply on any socket that is still open', () => {
  const { work } = track();
  const [open, closed] = [new Socket(), new Socket().destroy()];
  for (const socket of [open, closed]) work.sent(socket);
  expect(work.awaitsReply).toBe(true);
  work.received(open);
  expect(work.awaitsReply).toBe(false);
});

it('tracks until its last user has stopped', async () => {
  const { work, inCopy, isIdle } = track();
  work.start();
  inCopy(() => work.sent(new Socket()));
  work.stop();
  expect(await isIdle()).toBe(false);
  work.stop();
  inCopy(() => work.sent(new Socket()));
  expect(await isIdle()).toBe(true);
});

it('forgets the work of requests before the oldest one in progress', async () => {
  const { work, inCopy } = track();
  const timer = inCopy(() => setTimeout(() => undefined, HOUR_MS));
  onTestFinished(() => clearTimeout(timer));
  expect(await work.isIdle({ requests: [1], since: 2, withinMs: 2 * HOUR_MS })).toBe(true);
});
