import { NOW, SKIPPED, testRule } from '../steps/testing/rule-cases.ts';

const OPERATIONS = 'membership.operating.serving.operations';
const requested = { voters: 3 };

testRule(
  'changes-are-not-forgotten',
  'two requests',
  {
    [`was.${OPERATIONS}`]: [
      { token: 1, hasChangedConfiguration: true },
      { token: 2, hasChangedConfiguration: false },
    ],
    [`is.${OPERATIONS}.0.deadline`]: NOW,
  },
  [
    [SKIPPED, { [`was.${OPERATIONS}.0.hasChangedConfiguration`]: false }],
    ['forgets', { [`is.${OPERATIONS}.0.hasChangedConfiguration`]: false }],
  ],
);

testRule(
  'evictions-count-voters',
  'an eviction',
  { 'was.membership.eviction.requested': {}, 'is.membership.eviction': { requested } },
  [
    [SKIPPED, { 'is.membership.eviction.requested': null }, { 'was.membership.eviction': { requested } }],
    ['but has 2', { 'before.configuration.members.2.suffrage': 'nonvoter' }],
  ],
);
