import { expect, it, vi } from 'vitest';
import { inProgram } from '../testing/in-program.ts';
import { assertions } from './assert.ts';
import { assertionNote } from './assertion-notes.ts';

it('records one note for each assertion, and ends a claim only once', () =>
  inProgram(({ kernel }) => {
    const note = vi.spyOn(kernel, 'note');
    assertions.sometimes('rare', 0);
    assertions.reachable('here', 7);
    const claim = assertions.owning();
    claim.end();
    claim.end();
    const owned = { name: 'the lock', id: expect.any(Number) as number };
    expect(note.mock.calls.flat().map(assertionNote)).toStrictEqual([
      { kind: 'sometimes', sentence: 'rare', holds: false },
      { kind: 'sometimes', sentence: 'here', holds: true, details: 7 },
      { kind: 'owns', ...owned },
      { kind: 'owns-no-more', ...owned },
    ]);
  }));

it.each([null, 'always', {}, { kind: 'log' }])('does not take the note %j for an assertion', (note) => {
  expect(assertionNote(note)).toBeNull();
});

it.each([
  ['function', () => false],
  ['promise', Promise.resolve(false)],
])('marks a %s as a condition that was not evaluated', (unevaluated, condition) =>
  inProgram(({ kernel }) => {
    const note = vi.spyOn(kernel, 'note');
    assertions.always('safe', condition);
    expect(note.mock.calls).toMatchObject([[{ holds: true, unevaluated }]]);
  }),
);
