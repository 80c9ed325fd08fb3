import { expect, it, vi } from 'vitest';
import { MockProgram } from '../shared/testing/mock-program.ts';
import { asCanceled, beginSlow, canBeSlow, delayCancel, withCancelError } from './slow-statement.ts';
import { errorField } from './statements.ts';
import { messages } from './testing/wire-messages.ts';

it.each([
  ['Q', 'update a set b = 1', true],
  ['PBES', 'select', true],
  ['PBEH', 'select', false],
  ['PBS', 'select', false],
  ['Q', '  COMMIT', false],
  ['Q', '', false],
])('decides whether the messages %s with %j can take time', (kinds, statement, expected) => {
  expect(canBeSlow(messages(...kinds), [statement])).toBe(expected);
});

it.each([
  [false, 10],
  [true, 60],
])('delivers a cancel request once (aimed at the next statement: %s)', async (isLate, delay) => {
  const [program, cancel, session] = [
    new MockProgram(),
    vi.fn(),
    { slow: null, lateCancels: new Set<() => void>() },
  ];
  const { kernel } = program;
  expect(delayCancel(kernel, session, cancel)).toBe(false);
  kernel.out['profile'] = { statementLatency: [10, 20] };
  kernel.random.chance = () => isLate;
  expect(delayCancel(kernel, undefined, cancel)).toBe(false);
  expect(delayCancel(kernel, session, cancel)).toBe(true);
  expect(program.delays).toEqual([delay]);
  beginSlow(session, [], {});
  expect(cancel).toHaveBeenCalledTimes(Number(isLate));
  await program.advance(delay);
  expect(cancel).toHaveBeenCalledOnce();
});

it('replaces the execution of a canceled statement, and only the error that this causes', () => {
  expect(asCanceled(messages(...'CQ'))).toEqual(messages('C', 'Qclose lockstep_canceled\0'));
  expect(asCanceled(messages(...'PBEBES'))).toEqual(messages('P', 'B', 'Elockstep_canceled\0\0\0\0\0', 'S'));
  const responses = messages('EC34000\0Mlockstep_canceled', 'EC34000', 'Dlockstep_canceled');
  expect(responses.map((each) => errorField(withCancelError(each).body, 'C'))).toEqual([
    '57014',
    '34000',
    '',
  ]);
});
