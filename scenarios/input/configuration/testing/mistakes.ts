/** An invalid controller file, with the expected problem. */
interface ConfigurationMistake {
  readonly what: string;
  readonly text: string;
  readonly at: readonly [line: number, column: number];
  readonly found: string;
  readonly nearest?: string;
  /** A substring of the problem's `expected` text. */
  readonly expected?: string;
}

const DEEP = 40;

/** Settings that are unknown, out of bounds, of the wrong type, or in conflict with each other. */
export const SETTING_MISTAKES: readonly ConfigurationMistake[] = [
  // Keys.
  {
    what: 'state_sync_interval in both places',
    text: 'controller:\n  heartbeat:\n    state_sync_interval: 5s\n  state_sync_interval: 5s',
    at: [3, 5],
    found: 'state_sync_interval a second time',
  },
  { what: 'a list as a key', text: '[raft]: {}', at: [1, 1], found: 'a list as a key' },
  // Members (S0.1).
  {
    what: 'a list of members',
    text: 'raft:\n  initialMembers: [tls:ctrl1:1280]',
    at: [2, 3],
    found: 'initialMembers',
    expected: 'bootstrapExpect: 3',
  },
  {
    what: 'a list of members at the top',
    text: 'initialMembers:\n  - tls:ctrl1:1280',
    at: [1, 1],
    found: 'initialMembers',
    expected: 'no list of members',
  },
  {
    what: 'the older list of members',
    text: 'cluster: { bootstrapMembers: [] }',
    at: [1, 12],
    found: 'bootstrapMembers',
    expected: 'discovery: { seeds:',
  },
  {
    what: 'a list of members in discovery',
    text: 'discovery:\n  initialMembers: []',
    at: [2, 3],
    found: 'initialMembers',
  },
  {
    what: 'a list of members in a section that is ignored',
    text: 'web:\n  - apis: [{ initialMembers: 1 }]',
    at: [2, 14],
    found: 'initialMembers',
  },
  {
    what: 'a list of members in capitals',
    text: 'raft: { InitialMembers: [] }',
    at: [1, 9],
    found: 'InitialMembers',
    expected: 'no list of members',
  },
  // Durations.
  {
    what: 'a duration without its unit',
    text: 'raft: { electionTimeout: 5 }',
    at: [1, 26],
    found: '5',
    nearest: '5s',
  },
  { what: 'a duration in days', text: 'raft: { electionTimeout: 1d }', at: [1, 26], found: '1d' },
  {
    what: 'a duration in words',
    text: 'raft: { electionTimeout: 5 seconds }',
    at: [1, 26],
    found: '5 seconds',
  },
  { what: 'a duration in capitals', text: 'raft: { electionTimeout: 5S }', at: [1, 26], found: '5S' },
  {
    what: 'a duration with a blank',
    text: "raft: { electionTimeout: '1m 30s' }",
    at: [1, 26],
    found: '1m 30s',
  },
  { what: 'a negative duration', text: 'raft: { heartbeatTimeout: -3s }', at: [1, 27], found: '-3s' },
  {
    what: 'a duration finer than a microsecond',
    text: 'raft: { applyDelay: 100ns }',
    at: [1, 21],
    found: '100ns',
  },
  { what: 'a duration in thousands', text: 'raft: { electionTimeout: 1e3ms }', at: [1, 26], found: '1e3ms' },
  {
    what: 'no time at all',
    text: 'raft: { electionTimeout: 0s }',
    at: [1, 26],
    found: '0s',
    expected: '1ms',
  },
  {
    what: 'an election of a day',
    text: 'raft: { electionTimeout: 24h }',
    at: [1, 26],
    found: '24h',
    expected: '1h',
  },
  {
    what: 'a duration beyond all numbers',
    text: `raft: { electionTimeout: ${'9'.repeat(60)}h }`,
    at: [1, 26],
    found: '9999',
  },
  { what: 'an infinite duration', text: 'raft: { electionTimeout: .inf }', at: [1, 26], found: '.inf' },
  {
    what: 'a range, which only scenarios draw from',
    text: 'raft: { electionTimeout: 1s..5s }',
    at: [1, 26],
    found: '1s..5s',
  },
  { what: 'a time of day', text: 'raft: { warnWhenLeaderlessFor: 1:30 }', at: [1, 32], found: '1:30' },
  {
    what: 'a warning earlier than 10 s (S4.1)',
    text: 'raft:\n  warnWhenLeaderlessFor: 9.999999s',
    at: [2, 26],
    found: '9.999999s',
    expected: 'from 10s',
  },
  {
    what: 'a warning without its unit (S4.1)',
    text: 'raft: { warnWhenLeaderlessFor: 60 }',
    at: [1, 32],
    found: '60',
    nearest: '60s',
  },
  {
    what: 'a lease shorter than hashicorp/raft allows',
    text: 'raft: { leaderLeaseTimeout: 4ms, heartbeatInterval: 1ms }',
    at: [1, 29],
    found: '4ms',
    expected: 'at least 5ms: hashicorp/raft does not start otherwise',
  },
  // Other types.
  { what: 'a number where a section belongs', text: 'raft: 5', at: [1, 7], found: '5' },
  { what: 'a list where a section belongs', text: 'controller: [heartbeat]', at: [1, 13], found: 'a list' },
  {
    what: 'nothing where a value belongs',
    text: 'raft: { electionTimeout: }',
    at: [1, 26],
    found: 'nothing',
  },
  {
    what: 'a list where a duration belongs',
    text: 'raft: { electionTimeout: [5s] }',
    at: [1, 26],
    found: 'a list',
  },
  {
    what: 'a misspelt word',
    text: 'raft: { reads: leese }',
    at: [1, 16],
    found: 'leese',
    nearest: 'lease',
  },
  // Numbers.
  { what: 'no entries in a message', text: 'raft: { maxAppendEntries: 0 }', at: [1, 27], found: '0' },
  { what: 'a negative number', text: 'raft: { trailingLogs: -1 }', at: [1, 23], found: '-1' },
  { what: 'half an entry', text: 'raft: { snapshotThreshold: 0.5 }', at: [1, 28], found: '0.5' },
  {
    what: 'a number beyond all bounds',
    text: `raft: { trailingLogs: 1${'0'.repeat(400)} }`,
    at: [1, 23],
    found: '100',
  },
  { what: 'a number with an exponent', text: 'raft: { trailingLogs: 1e3 }', at: [1, 23], found: '1e3' },
  { what: 'no number', text: 'raft: { trailingLogs: .nan }', at: [1, 23], found: '.nan' },
  {
    what: 'a message of more entries than hashicorp/raft takes',
    text: 'raft: { maxAppendEntries: 1025 }',
    at: [1, 27],
    found: '1025',
    expected: 'at most 1024',
  },
  {
    what: 'too many initial members',
    text: 'discovery: { bootstrapExpect: 102 }',
    at: [1, 31],
    found: '102',
  },
  { what: 'another version of the format', text: 'v: 4', at: [1, 4], found: '4' },
  // Addresses.
  {
    what: 'an address without its scheme',
    text: 'ctrl: { options: { advertiseAddress: ctrl1.example:1280 } }',
    at: [1, 38],
    found: 'ctrl1.example:1280',
    nearest: 'tls:ctrl1.example:1280',
  },
  {
    what: 'an address without its port',
    text: 'discovery:\n  seeds:\n    - tls:ctrl1.example',
    at: [3, 7],
    found: 'tls:ctrl1.example',
  },
  {
    what: 'a seed twice',
    text: 'discovery: { seeds: [tls:a:1, tls:a:1] }',
    at: [1, 31],
    found: 'tls:a:1 a second time',
  },
  // Conflicting settings.
  {
    what: 'a lease longer than the heartbeat timeout',
    text: 'raft:\n  heartbeatTimeout: 2s\n  leaderLeaseTimeout: 2001ms',
    at: [3, 23],
    found: '2001ms',
    expected: 'at most heartbeatTimeout, 2s',
  },
  {
    what: 'a heartbeat timeout shorter than the lease by default',
    text: 'raft:\n  heartbeatTimeout: 1s',
    at: [2, 21],
    found: '1s',
    expected: 'at least leaderLeaseTimeout, 3s by default',
  },
  {
    what: 'a heartbeat timeout longer than an election by default',
    text: 'raft:\n  heartbeatTimeout: 6s',
    at: [2, 21],
    found: '6s',
    expected: 'at most electionTimeout, 5s by default',
  },
  {
    what: 'an election shorter than the heartbeat timeout, under the newer name',
    text: 'cluster: { electionTimeout: 2s, heartbeatTimeout: 3s }',
    at: [1, 51],
    found: '3s',
    expected: 'at most electionTimeout, 2s',
  },
  {
    what: 'an election shorter than the heartbeat timeout by default',
    text: 'cluster: { electionTimeout: 2s }',
    at: [1, 29],
    found: '2s',
    expected: 'at least heartbeatTimeout, 3s by default',
  },
  {
    what: 'heartbeats as rare as the lease is long',
    text: 'raft: { heartbeatInterval: 3s }',
    at: [1, 28],
    found: '3s',
    expected: 'less than leaderLeaseTimeout, 3s by default',
  },
  {
    what: 'a second level before the first',
    text: 'raft: { warnWhenLeaderlessFor: 1m, criticalWhenLeaderlessFor: 60s }',
    at: [1, 32],
    found: '1m',
    expected: 'less than criticalWhenLeaderlessFor, 1m',
  },
  {
    what: 'a zero that would be out of bounds even with a unit',
    text: 'raft: { electionTimeout: 0 }',
    at: [1, 26],
    found: '0',
    expected: 'from 1ms to 1h',
  },
  {
    what: 'an excessive leaderlessEndsAfter',
    text: 'raft: { leaderlessEndsAfter: 2h }',
    at: [1, 30],
    found: '2h',
    expected: 'from 1ms to 1h',
  },
  {
    what: 'a leaderlessEndsAfter above the warning threshold',
    text: 'raft: { leaderlessEndsAfter: 70s }',
    at: [1, 30],
    found: '70s',
    expected: 'at most warnWhenLeaderlessFor, 1m by default',
  },
  {
    what: 'a step of a join that takes as long as the whole',
    text: 'controller: { join: { stepTimeout: 30s } }',
    at: [1, 36],
    found: '30s',
    expected: 'less than timeout, 30s by default: otherwise a join times out before its first check does',
  },
  {
    what: 'a join that is over before its first step',
    text: 'controller: { join: { timeout: 4s } }',
    at: [1, 32],
    found: '4s',
    expected: 'more than stepTimeout, 5s by default',
  },
  {
    what: 'a reservation that ends before its node can be bound',
    text: 'controller: { join: { reservationTime: 19s } }',
    at: [1, 40],
    found: '19s',
    expected: 'at least stepTimeout and bindTimeout together, 20s',
  },
  {
    what: 'a bind timeout that outlasts the reservation',
    text: 'controller: { join: { bindTimeout: 56s } }',
    at: [1, 36],
    found: '56s',
    expected: 'no more than a reservationTime of 1m by default allows for',
  },
  {
    what: 'an eviction of members that are not yet offline',
    text: 'eviction: { after: 2s }',
    at: [1, 20],
    found: '2s',
    expected: 'more than base_timeout, 2s by default',
  },
  {
    what: 'itself among its seeds',
    text: 'ctrl: { options: { advertiseAddress: tls:a:1 } }\ndiscovery:\n  seeds: [tls:b:1, tls:a:1]',
    at: [3, 20],
    found: "tls:a:1, this controller's own advertiseAddress",
    expected: 'the addresses of others',
  },
  {
    what: 'heartbeats between controllers that come too seldom',
    text: 'controller: { heartbeat: { base_timeout: 200ms } }',
    at: [1, 42],
    found: '200ms',
    expected: 'more than 900ms, interval being 250ms by default',
  },
  {
    what: 'heartbeats whose echo comes later than the timeout',
    text: 'controller: { heartbeat: { base_timeout: 2100ms, interval: 1500ms } }',
    at: [1, 60],
    found: '1500ms',
    expected: 'less than 850ms, base_timeout being 2.1s',
  },
  {
    what: 'a heartbeat interval that just leaves no time for a round trip',
    text: 'controller: { heartbeat: { interval: 800ms } }',
    at: [1, 38],
    found: '800ms',
    expected: 'less than 800ms, base_timeout being 2s by default',
  },
  {
    what: 'a timeout below a round trip',
    text: 'controller: { heartbeat: { base_timeout: 400ms, interval: 1ms } }',
    at: [1, 42],
    found: '400ms',
    expected: 'more than 402ms, interval being 1ms',
  },
];

/**
 * Test cases of controller files with invalid YAML, or with YAML constructs that can only be mistakes, such
 * as an alias without an anchor.
 */
export const DOCUMENT_MISTAKES: readonly ConfigurationMistake[] = [
  {
    what: 'an alias of nothing',
    text: 'controller: *c\n',
    at: [1, 13],
    found: 'the alias *c',
    expected: 'an anchor &c',
  },
  {
    what: 'an alias within its own value',
    text: 'web: &w\n  - apis: *w\n',
    at: [2, 11],
    found: 'the alias *w',
    expected: 'outside of its own value',
  },
  {
    what: 'aliases that stand for billions of values',
    text: Array.from({ length: 12 }, (_, n) => `a${n + 1}: &a${n + 1} [${`*a${n}, `.repeat(9)}]`)
      .join('\n')
      .replace(/\*a0/g, 'x'),
    at: [6, 9],
    found: 'aliases of aliases',
    expected: 'at most 100000 values',
  },
  { what: 'a merge of a text', text: 'raft: { <<: 5s }\n', at: [1, 9], found: 'a merge of something else' },
  { what: 'an empty file', text: '', at: [1, 1], found: 'an empty file' },
  { what: 'a file of comments', text: '# nothing\n', at: [1, 1], found: 'an empty file' },
  { what: 'a file that holds nothing', text: '~\n', at: [1, 1], found: 'an empty file' },
  { what: 'an empty document', text: '---\n', at: [1, 1], found: 'an empty file' },
  {
    what: 'a text',
    text: 'raft\n',
    at: [1, 1],
    found: 'raft',
    expected: 'the configuration of a controller',
  },
  { what: 'a list', text: '- raft: {}\n', at: [1, 1], found: 'a list' },
  { what: 'tabs for indentation', text: 'raft:\n\telectionTimeout: 5s\n', at: [2, 1], found: 'invalid YAML' },
  {
    what: 'brackets that never close',
    text: 'raft: { electionTimeout: 5s\n',
    at: [2, 1],
    found: 'invalid YAML',
  },
  { what: 'endlessly nested brackets', text: '['.repeat(100_000), at: [1, 41], found: 'nested too deeply' },
  {
    what: 'sections within sections',
    text: Array.from({ length: DEEP }, (_, depth) => `${' '.repeat(depth)}a:`).join('\n'),
    at: [13, 13],
    found: 'nested too deeply',
  },
  {
    what: 'an oversized file',
    text: `# ${'x'.repeat(300_000)}`,
    at: [1, 1],
    found: 'a file of 300002 characters',
  },
  { what: 'binary content', text: '\u0000\u0001\u0002', at: [1, 1], found: '' },
  { what: 'a byte order mark and nothing', text: '\ufeff', at: [1, 1], found: 'an empty file' },
];
