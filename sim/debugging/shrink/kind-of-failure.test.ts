import { expect, it } from 'vitest';
import type { Violation } from '../../checks/property/violation.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { kindOfFailure } from './kind-of-failure.ts';

it('replaces the name of each node with its group', () => {
  const kind = (node: string | null) =>
    kindOfFailure(
      { property: 'p', node, message: 'a lost web.eu-1.' } as Violation,
      specOf({ clients: ['web.eu-1'] }),
    );
  expect(kind('b')).toBe('p | member | member# lost client#.');
  expect(kind(null)).toBe('p | all | member# lost client#.');
});
