import { expect, it } from 'vitest';
import { MINUTE, streams } from '../../../../sim/index.ts';
import { generateJoinsOfEveryKind } from './every-joiner.ts';

const context = {
  voters: ['ctrl1', 'ctrl2', 'ctrl3'],
  spares: ['ctrl4'],
  dismissible: ['ctrl4'],
  losable: [],
  expendable: ['ctrl3'],
  controller: { bootstrapExpect: 0 },
  end: MINUTE,
};

it('asks each kind of node to join, through a leader and through a member that has none', () => {
  const joins = Array.from({ length: 60 }, (_, seed) =>
    generateJoinsOfEveryKind(context, streams(seed).stream('joins')),
  )
    .flat()
    .flatMap((action) =>
      'operator' in action && action.operator.kind === 'join' ? { ...action.operator, ...action.after } : [],
    )
    .map(({ node, via, state }) => `${node} via ${via} after ${state}`);

  expect(new Set(joins)).toEqual(
    new Set([
      ...['@newcomer', '@follower', '@learner', '@removed', 'ctrl4'].flatMap((node) => [
        `${node} via @leader after leader-serving`,
        `${node} via @actor after vote`,
      ]),
      '@actor via @peer after join-reserved',
      '@actor via @follower after join-reserved',
    ]),
  );
});
