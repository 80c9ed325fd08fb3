import { run } from 'lockstep';
import { expect, it } from 'vitest';
import { specOf } from './run-spec.ts';

it('has two holders of the token after the network has duplicated it', () => {
  expect(run(specOf(3)).violation).toMatchObject({
    property: 'one-holder',
    message: 'c and b hold the token.',
  });
});
