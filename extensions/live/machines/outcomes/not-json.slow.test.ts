import { expect, it } from 'vitest';
import type { Machine, MachineTypes } from '../../../../core/raft/index.ts';
import type { RaftError } from '../../member/raft-error.ts';
import type { RaftMember } from '../../member/raft-member.ts';
import { LocalMembers, eventually } from '../../member/testing/local-members.ts';
import { listMachine } from '../testing/list-machine.ts';

const nested = (depth: number): unknown => JSON.parse('['.repeat(depth) + ']'.repeat(depth));
const cycle: unknown[] = [];
cycle.push(cycle);

const NOT_JSON = new Map<string, unknown>([
  ['date', { expires: new Date(0) }],
  ['bigint', 1n],
  ['map', [new Map()]],
  ['nan', { count: NaN }],
  ['function', { toJSON: () => 1 }],
  ['cycle', cycle],
  ['deep', nested(20_000)],
]);
const WORDS = [...NOT_JSON.keys()];

const codeOf = (promise: Promise<unknown>) =>
  promise.then(
    () => 'OK',
    ({ code }: RaftError) => code,
  );

/** Starts two members, and returns the one that does not lead. */
async function follower(start: (local: LocalMembers, name: string) => Promise<RaftMember<MachineTypes>>) {
  const local = await LocalMembers.named('a', 'b');
  const [a, b] = await Promise.all([start(local, 'a'), start(local, 'b')]);
  await eventually(() => a.transferLeadership('a'));
  return b;
}

type Plain = Machine<{ State: unknown[]; Command: string; Result: unknown; Query: string; Answer: unknown }>;

const plainFollower = (apply: Plain['apply'], query: Plain['query'] = (state) => state) =>
  follower((local, name) => local.start(name, { machine: { initial: [], apply, query } }));

it.each<[string, Plain['apply']]>([
  ['result', (state, word) => ({ state: [...state, word], result: NOT_JSON.get(word) })],
  ['state', (state, word) => ({ state: [...state, NOT_JSON.get(word) ?? word], result: null })],
])('a command fails without an effect if a Machine returns a %s that is not JSON', async (_what, apply) => {
  const member = await plainFollower(apply);
  const codes = await Promise.all(['first', ...WORDS, 'last'].map((word) => codeOf(member.propose(word))));
  expect(codes).toEqual(['OK', ...WORDS.map(() => 'COMMAND_FAILED'), 'OK']);
  await member.transferLeadership('b');
  expect(await member.read('all')).toEqual(['first', 'last']);
});

it('a read fails if a Machine responds with something that is not JSON', async () => {
  const member = await plainFollower(
    (state) => ({ state, result: null }),
    (_state, word) => NOT_JSON.get(word),
  );
  const codes = await Promise.all([...WORDS, 'other'].map((word) => codeOf(member.read(word))));
  expect(codes).toEqual([...WORDS.map(() => 'COMMAND_FAILED'), 'OK']);
});

it('a Machine may keep and return undefined', async () => {
  const member = await plainFollower((state) => ({ state: [...state, undefined], result: undefined }));
  expect(await member.propose('word')).toBeUndefined();
  expect(await member.read('all')).toEqual([undefined]);
});

it('a command fails if it is nested too deeply, or its machine throws something that has no text', async () => {
  const member = await plainFollower((state, word) => {
    if (word === 'odd') throw Object.create(null);
    return { state, result: null };
  });
  const codes = await Promise.all(
    [nested(20_000), 'odd', nested(900)].map((each) => codeOf(member.propose(each))),
  );
  expect(codes).toEqual(['COMMAND_FAILED', 'COMMAND_FAILED', 'OK']);
});

it('the error says that a command was applied if a StreamingMachine returns a result that is not JSON', async () => {
  const machine = {
    ...listMachine(),
    apply: (state: string[], word: string) => state.push(word) && NOT_JSON.get(word),
  };
  const member = await follower((local, name) => local.startStreaming(name, machine));
  const codes = await Promise.all(WORDS.map((word) => codeOf(member.propose(word))));
  expect(codes).toEqual(WORDS.map(() => 'APPLIED_WITHOUT_RESULT'));
  expect(await member.read(null)).toEqual(WORDS);
});
