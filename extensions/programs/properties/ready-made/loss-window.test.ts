import { describe, expect, it } from 'vitest';
import { ANN } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { confirmedIsKept } from './confirmed-is-kept.ts';
import type { ConfirmedIsKeptOptions } from './confirmed-is-kept.ts';

const LOST = { kind: 'lost', fileSystems: ['ext4'] };
const SYNC = [{ kind: 'fsync' }, { kind: 'fsync-done' }];
const PAUSE = { kind: 'pause', node: 'ann' };

type History = (world: MockWorld) => unknown;

const powerLossAt =
  (seconds: number, note: object = LOST): History =>
  (world) =>
    world
      .at(seconds)
      .emit('onStop', ANN)
      .at(seconds + 20)
      .note(ANN, note);
const syncing =
  (history: History): History =>
  (world) =>
    history(world.note(ANN, ...SYNC));

/** Acknowledges a write at time 0, and finds it missing after a history. */
function loseWrite(history: History, options: Partial<ConfirmedIsKeptOptions> = {}) {
  const world = new MockWorld(confirmedIsKept({ write: 'set', read: 'get', ...options }));
  history(world.exchange(ANN, { call: 'set', with: ['k', 'a'] }));
  const { violation } = world
    .at(90)
    .exchange(ANN, { call: 'get', with: ['k'] }, { result: null })
    .end();
  const warnings = world.claims.map(({ text }) => text);
  return { violation, warnings };
}

describe('a store that never syncs', () => {
  it('fails for a young write, with the fix and the option that accepts the loss', () => {
    expect(loseWrite(powerLossAt(29)).violation?.remedy).toMatch(/never syncs\. Sync .* mayLose: '30s'/);
    expect(loseWrite(powerLossAt(29), { mayLose: '30s' }).violation).toBeNull();
  });

  it('must keep a write that the kernel has written back', () => {
    expect(loseWrite(powerLossAt(40)).violation).toMatchObject({
      expected: 'a, since set("k", "a") was acknowledged 40 s before a power loss',
      cause: 'an old write',
      remedy: expect.not.stringContaining('mayLose') as string,
    });
  });

  it('must keep such a write even if the disk is slow', () => {
    const slow = { kind: 'diskSlow', node: 'ann' };
    expect(
      loseWrite((world) => powerLossAt(40)(world.emit('onFault', slow, false))).violation,
    ).not.toBeNull();
  });

  it('must keep a young write if only its process ends', () => {
    expect(loseWrite((world) => world.at(1.5).exit(ANN, 1)).violation?.remedy).toContain(
      "1.5 s before a crash. If the store saves only periodically, state what it may lose, as with mayLose: '2s'",
    );
  });
});

describe('a store that syncs', () => {
  it('fails for a young write, with its age and the option that would allow the loss', () => {
    expect(loseWrite(syncing(powerLossAt(0.4))).violation).toMatchObject({
      expected: 'a, since set("k", "a") was acknowledged 400 ms before a power loss',
      remedy: expect.stringContaining("mayLose: '1s'") as string,
    });
  });

  it('is told to look for what its syncs miss, if it has synced during the write', () => {
    const world = new MockWorld(confirmedIsKept({ write: 'set', read: 'get' }));
    const respond = world.request(ANN, { call: 'set', with: ['k', 'a'] });
    world.note(ANN, ...SYNC);
    powerLossAt(0.4)(respond({ result: true }));
    const { violation } = world
      .at(90)
      .exchange(ANN, { call: 'get', with: ['k'] }, { result: null })
      .end();
    expect(violation?.remedy).toMatch(/^The store synced during this write/);
  });

  it.each<[string, History, boolean]>([
    ['a power loss within it', powerLossAt(1.05), true],
    ['a power loss after it', powerLossAt(1.2), false],
    ['an exit within it', (world) => world.at(0.9).exit(ANN, 1), true],
    ['an exit after it', (world) => world.at(2).exit(ANN, 1), false],
    ['no crash', () => {}, false],
    [
      'a power loss during a pause',
      (world) => powerLossAt(5)(world.at(0.5).emit('onFault', PAUSE, false)),
      true,
    ],
    [
      'a power loss during the pause of another node',
      (world) => powerLossAt(5)(world.at(0.5).emit('onFault', { ...PAUSE, node: 'bob' }, false)),
      false,
    ],
    [
      'a power loss long after a pause',
      (world) => powerLossAt(5)(world.emit('onFault', PAUSE, false).at(2).emit('onFault', PAUSE, true)),
      false,
    ],
    ['a power loss during a slow sync', (world) => powerLossAt(5)(world.at(0.9).note(ANN, SYNC[0])), true],
  ])('is held to a window of a second after %s', (_name, history, isAllowed) => {
    expect(loseWrite(syncing(history), { mayLose: '1s' }).violation === null).toBe(isAllowed);
  });
});

it('refuses a window that is no duration', () => {
  expect(() => confirmedIsKept({ write: 'set', read: 'get', mayLose: 1000 as never })).toThrow(
    "mayLose must be a duration such as '500ms', '90s' or '2m', and is 1000",
  );
});
