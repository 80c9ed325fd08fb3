import { releasedText } from './released-project.ts';

/** The variables that stored files name in place of secrets. The release wrote those files with other values. */
export const SECRETS = { SHOP_TOKEN: 'rotated-Hw52nCd94pYs' };

/** Scenario files, each with a trace that has its plan. */
export const SCENARIOS: readonly (readonly [string, string])[] = [
  ['raft.yaml', 'stored/raft-plan.json'],
  ['controllers.yaml', 'stored/controllers.jsonl.gz'],
  ['stored/tickets/scenario.yaml', 'stored/tickets/shrunk.jsonl'],
  ['stored/server/scenario.yaml', 'stored/server/trace.jsonl'],
  ['stored/chaos/scenario.yaml', 'stored/chaos/trace.jsonl'],
  ['regressions/no-entry-is-lost-bb8702.yaml', 'stored/journals.jsonl.gz'],
  ['regressions/no-line-is-lost-82eaf4.yaml', 'stored/ledgers.jsonl.gz'],
  ['regressions/one-vote-per-term-bf1266.yaml', 'stored/voters/shrunk/trace.jsonl'],
  ['after-election.yaml', 'stored/after-election.jsonl.gz'],
  ['after-join.yaml', 'stored/after-join.jsonl.gz'],
  ['regressions/no-number-is-given-twice-bab61c.yaml', 'stored/numbers/shrunk/trace.jsonl'],
  ['two-removals.yaml', 'stored/two-removals.jsonl.gz'],
  ['works-after-isolation.yaml', 'stored/works-after-isolation.jsonl.gz'],
  ['two-regions.yaml', 'stored/two-regions.jsonl.gz'],
  [
    'manual/configuration/lockstep/regressions/objective-measure-balancer-switch-ms-b26c6c.yaml',
    'manual/configuration/stored/shrunk.jsonl.gz',
  ],
  [
    'manual/getting-started/lockstep/regressions/linearizable-e41bd1.yaml',
    'manual/getting-started/stored/shrunk.jsonl.gz',
  ],
  [
    'manual/program-files/regressions/no-number-is-given-twice-1a32ea.yaml',
    'manual/program-files/stored/shrunk.jsonl.gz',
  ],
  [
    'manual/test-a-protocol/lockstep/regressions/no-two-customers-have-the-same-ticket-29dfd6.yaml',
    'manual/test-a-protocol/stored/shrunk.jsonl.gz',
  ],
  ['kept-63c6cb2c/lockstep/regressions/linearizable-e41bd1.yaml', 'kept-63c6cb2c/stored/stale-read.jsonl.gz'],
  [
    'kept-63c6cb2c/lockstep/regressions/no-two-customers-have-the-same-ticket-29dfd6.yaml',
    'kept-63c6cb2c/stored/tickets.jsonl.gz',
  ],
  [
    'kept-63c6cb2c/regressions/no-signed-ticket-is-given-twice-bc3e4e.yaml',
    'kept-63c6cb2c/stored/signed.jsonl.gz',
  ],
];

/** One trace of each kind that can be replayed. */
export const TRACES = [
  'stored/controllers.jsonl.gz',
  'stored/chaos/trace.jsonl',
  'stored/tickets/trace.jsonl',
  'stored/tickets/shrunk.jsonl',
  'stored/server/trace.jsonl',
  'stored/explored/trace.jsonl.gz',
  'stored/voters/trace.jsonl',
  'stored/voters/shrunk/trace.jsonl',
  'stored/after-join.jsonl.gz',
  'stored/balanced.jsonl.gz',
  'stored/numbers/shrunk/trace.jsonl',
  'stored/two-removals.jsonl.gz',
  'stored/works-after-isolation.jsonl.gz',
  'stored/two-regions.jsonl.gz',
  'manual/configuration/stored/shrunk.jsonl.gz',
  'manual/getting-started/stored/shrunk.jsonl.gz',
  'manual/program-files/stored/shrunk.jsonl.gz',
  'manual/test-a-protocol/stored/shrunk.jsonl.gz',
  'kept-63c6cb2c/stored/stale-read.jsonl.gz',
  'kept-63c6cb2c/stored/tickets.jsonl.gz',
  'kept-63c6cb2c/stored/signed.jsonl.gz',
];

/** Folders of shards, each with the document of their merge. */
export const SHARDS = [
  ['stored/shards', 'documents/merge.json'],
  ['manual/test-a-protocol/stored/shards', 'manual/test-a-protocol/stored/merge.json'],
  ['kept-63c6cb2c/stored/shards', 'kept-63c6cb2c/stored/merge.json'],
] as const;

/** Returns the fields of a merge's document that must not change. */
export function mergedResultIn(document: string): object {
  const { hash, seeds, properties, failures, distinct } = JSON.parse(releasedText(document)) as Record<
    string,
    unknown
  >;
  return { hash, seeds, properties, failures, distinct };
}

/** The folders of three members, which hold the keys from 1 to `keys`. */
export const MEMBERS = [
  { version: 1, folder: 'stored/members', machine: 'plain', keys: 7 },
  { version: 2, folder: 'stored/members/180d21c3', machine: 'plain', keys: 14 },
  { version: 3, folder: 'stored/members/2052be90', machine: 'streaming', keys: 14 },
  { version: 3, folder: 'stored/members/ac490a1c', machine: 'streaming', keys: 14 },
  { version: 3, folder: 'stored/members/e56089d0', machine: 'streaming', keys: 14 },
  { version: 3, folder: 'stored/members/543b9a78', machine: 'streaming', keys: 14 },
  { version: 3, folder: 'stored/members/de7332eb', machine: 'streaming', keys: 14 },
  { version: 3, folder: 'stored/members/63c6cb2c', machine: 'streaming', keys: 14 },
];

/** Returns the folder in which the command that wrote a file ran. */
export function projectOf(file: string): string {
  return /^(?:manual\/|kept-)[^/]+/.exec(file)?.[0] ?? '.';
}
