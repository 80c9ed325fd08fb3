import { propertiesUnder } from '../../checks/property/headline.ts';
import type { Headline } from '../../checks/property/headline.ts';
import type { Consensus } from '../declaration.ts';
import {
  CATCH_UP,
  FAILOVER,
  FOLLOWERS_CATCH_UP,
  LEADER_COMMITS,
  LEADER_RETURNS,
  OPERATIONS_SUCCEED,
  livenessPropertiesOf,
} from './liveness-properties.ts';
import { EQUAL_ENTRIES, ONE_LEADER_PER_TERM } from './safety.ts';

const OF_ELECTIONS: readonly Headline[] = [
  {
    title: 'single leader',
    property: ONE_LEADER_PER_TERM.id,
    figure: '{checks} leader(s) elected, never two in one term',
  },
  {
    title: 'leader returns',
    property: LEADER_RETURNS.id,
    measure: FAILOVER,
    figure: `{${FAILOVER}.n} failover(s) in ≤ {${FAILOVER}.max} (median {${FAILOVER}.p50})`,
  },
];

const OF_ENTRIES: readonly Headline[] = [
  { title: 'equal entries', property: EQUAL_ENTRIES.id, figure: '{checks} comparison(s)' },
  {
    title: 'followers catch up',
    property: FOLLOWERS_CATCH_UP.id,
    measure: CATCH_UP,
    figure: `in ≤ {${CATCH_UP}.max} (median {${CATCH_UP}.p50})`,
  },
  { title: 'leader commits', property: LEADER_COMMITS.id, figure: '{checks} time(s) after the faults' },
];

const OF_OPERATIONS: Headline = {
  title: 'operations succeed',
  property: OPERATIONS_SUCCEED.id,
  figure: '{checks} operation(s) after the faults',
};

/** Returns the headlines of a declaration, followed by the system's own. Those replace any with the same title or property. */
export function withConsensusHeadlines(
  declared: Consensus | undefined,
  own: readonly Headline[],
): readonly Headline[] {
  if (declared === undefined) return own;
  const isReplaced = ({ title, property }: Headline): boolean =>
    own.some((each) => each.title === title || propertiesUnder(each).includes(property));
  return [
    ...[
      ...OF_ELECTIONS,
      ...(declared.applied === undefined ? [] : OF_ENTRIES),
      ...(livenessPropertiesOf(declared).includes(OPERATIONS_SUCCEED) ? [OF_OPERATIONS] : []),
    ].filter((each) => !isReplaced(each)),
    ...own,
  ];
}
