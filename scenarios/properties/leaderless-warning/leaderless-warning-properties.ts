import type { PropertyInfo, PropertyKind } from '../../../sim/index.ts';

const info = (
  id: string,
  kind: PropertyKind,
  requirements: readonly string[],
  sentence: string,
): PropertyInfo => ({ id, sentence, requirements, kind });

/** What {@link leaderlessWarning} checks. */
export const LEADERLESS_WARNING: readonly PropertyInfo[] = [
  {
    ...info(
      'warns-when-leaderless',
      'eventually',
      ['C4', 'S4.1', 'S4.2'],
      'A controller warns, at each level, before 1 s of running time without a leader has accumulated past the threshold within the episode.',
    ),
    bounds: { leaderlessWarningDelayMs: 1_000 },
  },
  info(
    'rearms',
    'eventually',
    ['C4', 'S4.3'],
    'A controller also warns in an episode that follows an earlier, ended one.',
  ),
  info(
    'flapping-does-not-silence',
    'eventually',
    ['S4.5'],
    'A controller also warns in an episode in which leaders appeared but did not stay.',
  ),
  info(
    'time-since-leader',
    'always',
    ['S4.2'],
    "The warning states the time since the episode began, by the controller's own clock, exact to the millisecond.",
  ),
  info(
    'never-warns-early',
    'always',
    ['C4', 'S4.3'],
    'No level is reported before the episode has lasted for longer than its threshold.',
  ),
  info(
    'never-warns-under-a-leader',
    'always',
    ['S4.2', 'S4.3'],
    'A controller that knows a leader, or belongs to no cluster, does not warn that there is none.',
  ),
  info(
    'warns-once',
    'always',
    ['S4.3', 'S4.5'],
    'Each level is reported at most once per episode, WARNING before CRITICAL.',
  ),
  info(
    'episode-history',
    'always',
    ['S4.5'],
    'Every ended episode is reported and recorded exactly once, with its start, its duration and the level that it reached.',
  ),
];
