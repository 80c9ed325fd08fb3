import type { RaftOptions } from '../../../core/raft/index.ts';
import { RAFT_DEFAULTS } from '../../../core/raft/index.ts';
import type { Variation } from '../../../sim/index.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';

type RequiredOption = {
  [K in keyof RaftOptions]-?: undefined extends RaftOptions[K] ? never : K;
}[keyof RaftOptions];

/** The names of the Raft options that are durations. */
const TIMES: ReadonlySet<string> = new Set<keyof RaftOptions>([
  'heartbeatInterval',
  'heartbeatTimeout',
  'electionTimeout',
  'leaderLeaseTimeout',
  'applyDelay',
]);

/**
 * Returns variations of a run: one for each non-default Raft setting with that setting reset, and one with
 * more voters.
 */
export function variationsOf(run: GeneratedRun): readonly Variation[] {
  const { options, voters } = run;
  // An optional setting, such as the vote guard, has no default and is not varied.
  const names = Object.keys(RAFT_DEFAULTS).sort() as RequiredOption[];
  // An even number of voters tolerates no more failures than the odd number below it.
  const more = voters % 2 === 0 ? voters + 1 : voters + 2;
  const larger: GeneratedRun = { ...run, voters: more };
  return [
    ...names
      .filter((name) => options[name] !== RAFT_DEFAULTS[name])
      .map((setting) => ({
        setting,
        value: RAFT_DEFAULTS[setting],
        isTime: TIMES.has(setting),
        isDefault: true,
        input: { ...run, options: makeConsistent({ ...options, [setting]: RAFT_DEFAULTS[setting] }) },
      })),
    { setting: 'nodes', value: more, isTime: false, isDefault: false, input: larger },
  ];
}

/** Adjusts the options so that a lease ends before followers start an election, and is renewed in time. */
function makeConsistent(options: RaftOptions): RaftOptions {
  const leaderLeaseTimeout = Math.min(options.leaderLeaseTimeout, options.heartbeatTimeout);
  const heartbeatInterval = Math.min(options.heartbeatInterval, Math.floor(leaderLeaseTimeout / 2));
  return { ...options, leaderLeaseTimeout, heartbeatInterval };
}
