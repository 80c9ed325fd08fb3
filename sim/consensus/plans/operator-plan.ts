import type { Micros } from '../../primitives/clock/micros.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { streams } from '../../primitives/random/streams.ts';
import { isPlannedChange } from './aimed-faults.ts';
import { spreadOut } from './aimed-requests.ts';
import { OperatorEpisodes } from './operator-episodes.ts';
import type { EpisodeChoices } from './operator-episodes.ts';

/** One of this many seeds has no operator, and keeps the faults that aim at elections. */
const SEEDS_PER_ROUND = 4;

/** The numbers of episodes after which the faults end, of which a seed picks one. The next election cures a stuck leader. */
const EPISODES = [1, 1, 1, 1, 2, 2, 3, Infinity];

/** A run with a short election timeout would otherwise have thousands. */
const MAX_EPISODES = 100;

/** The share of the runs that keep their other faults. */
const MIXED_SHARE = 0.1;

/** The mean numbers of the workload's requests in an election timeout. They are most of a run's cost. */
const REQUEST_RATES = [1, 2, 6];

/** How a run with operations differs from the drawn one. */
interface Freedom {
  /** Whether the faults may end before the planned time. */
  readonly mayEndEarly: boolean;
  /** Whether the drawn faults must stay, because the system has listed their kinds. */
  readonly keepsFaults: boolean;
}

/** Whether a seed of a system with operations has an operator. Numeric seeds take turns. */
export function hasOperator(seed: number | string): boolean {
  return Number.isSafeInteger(Number(seed))
    ? Number(seed) % SEEDS_PER_ROUND !== 0
    : streams(seed).stream('generate/consensus/operator').int(1, SEEDS_PER_ROUND) > 1;
}

/** Fills a run with an operator's episodes, in place of most of its faults and requests. */
export function withOperator(
  input: SystemInput,
  choices: EpisodeChoices,
  { mayEndEarly, keepsFaults }: Freedom,
): SystemInput {
  const { seed, plan, span, calibration } = input;
  const stream = streams(seed).stream('generate/consensus/operations');
  const from = calibration?.start ?? 0;
  const needed = plan.faults.filter(({ fault }) => isPlannedChange(fault));
  const endsEarly = mayEndEarly && needed.length === 0;
  const episodes = new OperatorEpisodes(stream, choices, from);
  const count = Math.min(MAX_EPISODES, endsEarly ? stream.pick(EPISODES) : Infinity);
  for (let done = 0; done < count && episodes.end < span.chaos; done += 1) episodes.add();
  const chaos = endsEarly ? Math.min(span.chaos, episodes.end) : span.chaos;
  const inChaos = <Item extends { readonly at: Micros }>(items: readonly Item[]): readonly Item[] =>
    items.filter(({ at }) => at < chaos).toSorted((a, b) => a.at - b.at);

  const workload = inChaos(spreadOut(plan.requests, from, span.chaos));
  const share = (stream.pick(REQUEST_RATES) * chaos) / choices.timeout / Math.max(1, workload.length);
  const kept = workload.filter(() => stream.chance(Math.min(1, share)));
  const final = plan.requests
    .filter(({ at }) => at >= span.chaos)
    .map((request) => ({ ...request, at: request.at - span.chaos + chaos }));
  const others = keepsFaults || stream.chance(MIXED_SHARE) ? plan.faults : needed;
  return {
    ...input,
    span: { ...span, chaos },
    plan: {
      ...plan,
      faults: inChaos([...others, ...episodes.faults]),
      requests: [...inChaos([...kept, ...episodes.writes, ...episodes.operations]), ...final],
    },
  };
}
