import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Machine } from '../../../core/raft/index.ts';
import { availablePorts } from '../cluster/available-ports.ts';
import { createIdentities } from './create-identities.ts';
import type { MemberSettings, RaftMember } from './raft-member.ts';
import { startMember } from './start-member.ts';

/** A state machine that sums numbers, and rejects commands that are not numbers. */
interface Sum {
  readonly State: number;
  readonly Command: number;
  readonly Result: number;
  readonly Query: 'sum';
  readonly Answer: number;
}

const sum: Machine<Sum> = {
  initial: 0,
  apply(state, number) {
    if (typeof number !== 'number') throw new TypeError(`${String(number)} is no number`);
    return { state: state + number, result: state + number };
  },
  query: (state) => state,
};

const NAMES = ['a', 'b', 'c'];

let folder: string;
let members: Record<string, string>;
const running = new Map<string, RaftMember<Sum>>();

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'lockstep-member-'));
  const ports = await availablePorts(NAMES.map(() => 0));
  members = Object.fromEntries(NAMES.map((name, at) => [name, `localhost:${String(ports[at])}`]));
  await createIdentities(folder, NAMES);
});
afterEach(async () => {
  await Promise.all([...running.values()].map((member) => member.stop()));
  running.clear();
  await rm(folder, { recursive: true });
});

function settingsOf(name: string): MemberSettings<Sum> {
  const [cert, key, ca] = [`${name}.pem`, `${name}.key`, 'ca.pem'].map((file) => join(folder, file));
  const identity = { cert: cert ?? '', key: key ?? '', ca: ca ?? '' };
  return { machine: sum, folder: join(folder, name), identity, members };
}

async function start(name: string, others: Partial<MemberSettings<Sum>> = {}): Promise<RaftMember<Sum>> {
  const member = await startMember({ ...settingsOf(name), ...others });
  running.set(name, member);
  return member;
}

async function stop(name: string): Promise<void> {
  await running.get(name)?.stop();
  running.delete(name);
}

describe('the members of a cluster', () => {
  it('apply each command once, whichever member receives it, and a leader transfers leadership before it stops', async () => {
    const [a, b, c] = await Promise.all(NAMES.map((name) => start(name)));
    if (a === undefined || b === undefined || c === undefined) throw new Error('there are three');
    const results = await Promise.all([a, b, c].flatMap((member) => [member.propose(1), member.propose(1)]));
    expect(results.toSorted()).toEqual([1, 2, 3, 4, 5, 6]);
    expect(await a.read('sum')).toBe(6);
    expect(await b.read('sum')).toBe(6);
    expect(await c.read('sum')).toBe(6);
    await expect(b.propose('one' as never)).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      message: 'one is no number',
    });
    for (const value of [undefined, 1n])
      await expect(b.propose(value as never)).rejects.toThrow(/a command has to be plain JSON data/);

    const first = a.leader ?? '';
    const others = [a, b, c].filter(({ name }) => name !== first);
    const stopped = performance.now();
    const writing = others.map((member) => member.propose(1));
    await stop(first);
    await Promise.all(writing);
    expect(await others[0]?.propose(1)).toBe(9);
    // Without the transfer, the others would need at least a second to notice that the leader is gone.
    expect(performance.now() - stopped).toBeLessThan(900);
    expect(others[0]?.leader).not.toBe(first);
  });

  it('restore a member whose data directory was lost, and resume after all were stopped', async () => {
    const [a] = await Promise.all(NAMES.map((name) => start(name)));
    for (let count = 1; count <= 20; count += 1) await a?.propose(1);
    await stop('b');
    await rm(join(folder, 'b'), { recursive: true });
    const b = await start('b');
    const hasCaughtUp = (): void => {
      expect(b.voters).toEqual(NAMES);
    };
    // The short interval also observes the moments in which the member has only a part of the log.
    await vi.waitFor(hasCaughtUp, { timeout: 60_000, interval: 1 });
    await stop('c');
    // There would be no majority without the restored member.
    expect(await a?.propose(0)).toBe(20);
    await Promise.all(['a', 'b'].map(stop));
    const [again] = await Promise.all(NAMES.map((name) => start(name)));
    expect(await again?.read('sum')).toBe(20);
  });

  it("keep data whose keys are those of Lockstep's own encodings, also through a restart", async () => {
    const initial = { $lockstepPosition: 1, $lockstepParts: 'x' };
    const machine = {
      initial,
      apply: (state: object, fields: object) => ({ state: { ...state, ...fields }, result: null }),
      query: (state: object) => state,
    };
    const fields = { $length: 1e9, $items: [], nested: { $length: 1, $items: [] } };
    const [a] = await Promise.all(NAMES.map((name) => start(name, { machine })));
    await a.propose(fields);
    await Promise.all(NAMES.map(stop));
    const restarted = await Promise.all(NAMES.map((name) => start(name, { machine })));
    for (const member of restarted) expect(await member.read('sum')).toEqual({ ...initial, ...fields });
  });

  it('fail a command whose state would pass for a reference to stored data', async () => {
    const machine = { ...sum, apply: (_state: unknown, state: unknown) => ({ state, result: null }) };
    const [a] = await Promise.all(NAMES.map((name) => start(name, { machine })));
    await expect(a.propose({ $lockstepPosition: 1, copy: 'x' })).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
    });
  });

  it('can be removed, after which they no longer count for the quorum and cannot restart', async () => {
    const [a, b, c] = await Promise.all(NAMES.map((name) => start(name)));
    if (a === undefined || b === undefined || c === undefined) throw new Error('there are three');
    await b.propose(1);
    await b.remove('c');
    await expect(c.stopped).rejects.toMatchObject({ code: 'HALTED', message: /^c was removed/ });
    running.delete('c');
    await expect(startMember(settingsOf('c'))).rejects.toMatchObject({ code: 'CANNOT_START' });
    expect(a.voters).toEqual(['a', 'b']);
    const [leader, last] = a.leader === 'a' ? [a, b] : [b, a];
    const stopped = expect(leader.stopped).rejects.toMatchObject({ code: 'HALTED' });
    await last.remove(leader.name);
    await stopped;
    expect(await last.propose(1)).toBe(2);
    await expect(last.remove(last.name)).rejects.toMatchObject({ code: 'COMMAND_FAILED' });
  });

  it('report whether a request certainly had no effect when there is no majority', async () => {
    const lonely = await start('a', { timeout: 300 });
    await expect(lonely.read('sum')).rejects.toMatchObject({ code: 'NO_LEADER' });
    await expect(lonely.propose(1)).rejects.toMatchObject({ code: 'NO_LEADER' });
    const waiting = lonely.propose(1);
    const stopping = stop('a');
    await expect(waiting).rejects.toMatchObject({ code: 'NO_LEADER' });
    await stopping;
    await expect(lonely.propose(1)).rejects.toMatchObject({ code: 'STOPPED' });
    await expect(lonely.stopped).resolves.toBeUndefined();
  });
});

it.each<[string, (settings: MemberSettings<Sum>) => object, RegExp]>([
  ['no file', () => ({ identity: { cert: 'none', key: 'none', ca: 'none' } }), /cannot read none/],
  ['another name', () => ({ members: { z: 'localhost:1' } }), /that of a, and the members are z: add it/],
  ['no port', () => ({ members: { a: 'localhost' } }), /members.a has to be HOST:PORT/],
  ['a BigInt', () => ({ machine: { ...sum, initial: 1n } }), /has to be plain JSON data/],
  ['a Map', () => ({ machine: { ...sum, initial: new Map() } }), /has to be plain JSON data/],
  ['unsound options', () => ({ raft: { heartbeatTimeout: 1 } }), /raft: .* must be/],
  ['a file as folder', ({ identity }) => ({ folder: identity.cert }), /ENOTDIR|EEXIST/],
])(
  'startMember fails with CANNOT_START and names the cause when its settings are invalid: %s',
  async (_, change, message) => {
    const settings = settingsOf('a');
    await expect(startMember({ ...settings, ...change(settings) })).rejects.toMatchObject({
      code: 'CANNOT_START',
      message: expect.stringMatching(message) as string,
    });
  },
);

it("a member logs that another member's settings list different members", async () => {
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(line);
  const { a = '', b = '' } = members;
  await start('a', { log });
  await start('b', { log, members: { a, b } });
  await vi.waitFor(
    () => {
      expect(lines.join()).toMatch(
        /b has 2 members in its settings, and a has 3: they bootstrap a cluster only if/,
      );
    },
    { timeout: 30_000 },
  );
});

it('a member cannot be started twice', async () => {
  await start('a');
  await expect(startMember(settingsOf('a'))).rejects.toMatchObject({ code: 'CANNOT_START' });
});
