import { expect, it } from 'vitest';
import { noteOfAssertion } from './assertions.ts';

const location = { file: 'server/raft_linux_.go', begin_line: 12 };

it.each([
  ['Always', { assert_type: 'always', must_hit: true, condition: false }, 'always', false],
  ['AlwaysOrUnreachable', { assert_type: 'always', must_hit: false, condition: true }, 'always', true],
  ['Sometimes', { assert_type: 'sometimes', must_hit: true, condition: false }, 'sometimes', false],
  ['Reachable', { assert_type: 'reachability', must_hit: true, condition: true }, 'sometimes', true],
  ['Unreachable', { assert_type: 'reachability', must_hit: false, condition: true }, 'always', false],
])('reads a call of %s', (_name, fields, kind, holds) => {
  const line = { antithesis_assert: { hit: true, message: 'it', details: { term: 1 }, location, ...fields } };

  expect(noteOfAssertion(line)).toEqual({
    kind,
    holds,
    sentence: 'it',
    details: { term: 1 },
    place: 'server/raft_linux.go:12',
  });
});

it.each([
  { antithesis_assert: { hit: false, condition: false } },
  { antithesis_sdk: {} },
  { antithesis_assert: null },
])('takes %j for no assertion', (line) => {
  expect(noteOfAssertion(line)).toBeNull();
});
