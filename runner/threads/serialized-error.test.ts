import { expect, it } from 'vitest';
import { CommandError } from '../host/command-error.ts';
import { deserializeError, serializeError } from './serialized-error.ts';

it.each([{}, { position: { file: 'a.ts', line: 2 }, notes: ['Fix it.'], cause: new Error('inner') }])(
  'restores an error with %j in another thread',
  (details) => {
    const copy = deserializeError(
      structuredClone(serializeError(new CommandError('system', 'outer', details))),
    );
    expect(copy).toMatchObject({
      kind: 'system',
      message: 'outer',
      position: details.position ?? null,
      notes: details.notes ?? [],
    });
    expect((copy.cause as Error | undefined)?.stack).toBe(details.cause?.stack);
  },
);
