import { expect, it } from 'vitest';
import { DISCOVERY_RULES } from '../discovery/discovery-rules.ts';
import { ELECTION_RULES } from '../leadership/election-rules.ts';
import type { ControllerStep } from './step.ts';

const members = [0, 1, 2, 3].map((id) => ({ id, incarnation: 1, suffrage: 'voter' }));

/** The message of a rule for a step of node 0 that has only the fields which the rule reads. */
function messageOf(id: string, fields: object): string | null | undefined {
  const rule = [...ELECTION_RULES, ...DISCOVERY_RULES].find(({ info }) => info.id === id);
  const step: object = { node: 0, sent: [], name: (node: number) => `ctrl${node + 1}`, ...fields };
  return rule?.check(step as ControllerStep);
}

it('does not present too few votes as a majority', () => {
  const message = messageOf('votes-count-once', {
    from: 1,
    message: { granted: true, preVote: false, term: 2, incarnation: 1 },
    before: { role: { kind: 'candidate', granted: [0] }, durable: { term: 2 }, configuration: { members } },
    after: { role: { kind: 'leader' } },
  });
  expect(message).toBe('becomes a leader with 2 of the 3 votes that it needs');
});

it('does not say that a controller warns if only its state is known', () => {
  const step = { is: { leaderless: { level: 'warning' } }, after: { configuration: { members } } };
  expect(messageOf('repairs-when-warned', step)).toBe(
    'raises its leaderless level to warning, but does not contact ctrl2',
  );
});
