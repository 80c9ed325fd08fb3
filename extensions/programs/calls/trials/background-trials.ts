import { MILLISECOND, SECOND, streams } from '../../../../sim/index.ts';
import type {
  Fault,
  Micros,
  ServiceChoices,
  Stream,
  SystemInput,
  TimedFault,
  TimedRequest,
} from '../../../../sim/index.ts';
import { PEER } from '../../../../sim/primitives/plan/awaited-state.ts';
import { NEXT_RESULT, RESULT, SAME_RESULT } from '../call-states.ts';
import { STALL, trialsOf } from './trial-list.ts';
import type { Trial } from './trial-list.ts';
import { WorkRequests } from './work-requests.ts';

/** The seeds with trials, by their remainder. Even seeds aim at the first writes, and the rest have a silent connection. */
const TURNS = { of: 6, remainders: [1, 3] };

/** The number of runs among which the trials are divided. Twenty seeds have the greater number. */
const RUNS_IN_A_CYCLE = { usual: 4, max: 7 };

/** The number of the most promising holds that each run repeats. */
const REPEATED_HOLDS = 5;

/** The limits of the time that the trials of one run take. */
const PHASE = { min: 30 * SECOND, max: 100 * SECOND };

/** The shortest time between the requests of one trial. */
const MIN_SPACING = 20 * MILLISECOND;

/** How long a stall lasts beyond the takeover: while the other program still works on the same rows, or until it is done. */
const AFTER_TAKEOVER = [200, 1, 20, 2000].map((ms) => ms * MILLISECOND);

/** The number of idle polls at which a run aims, and how long their first result is held. */
const IDLE_POLLS = { max: 3, hold: 3 * SECOND };

/**
 * Begins every third run of a service with trials of its background work. A trial sends requests that create work, waits
 * until a call has a result, and injects a fault before the program has received it.
 *
 * The rest of the plan follows unchanged. In a run that may not be lengthened, the trials overlap its first half. A silent
 * connection stays alone, because a kill would hide it, and because a lack of progress is blamed on it.
 */
export function withBackgroundTrials(input: SystemInput, choices: ServiceChoices): SystemInput {
  const { calibration, mayLengthen = false, repeatable } = choices;
  const { seed, plan, span } = input;
  if (calibration?.starts !== true || plan.faults.some(({ fault }) => fault.kind === 'blackhole'))
    return input;
  const stream = streams(seed).stream('generate/background-trials');
  const number = Number.isSafeInteger(Number(seed)) ? Math.abs(Number(seed)) : stream.int(0, 2 ** 30);
  const turn = TURNS.remainders.indexOf(number % TURNS.of);
  const all = turn < 0 ? [] : trialsOf(choices);
  if (all.length === 0) return input;

  const { start } = calibration;
  // Without requests of its own, a trial needs those of the plan.
  const isPrefix = mayLengthen && new WorkRequests(repeatable).recipes.length > 0;
  const room = isPrefix ? PHASE.max : Math.floor((span.chaos - start) / 2);
  const round = Math.floor(number / TURNS.of) * TURNS.remainders.length + turn;
  const { trials, cycle } = chooseTrials(all, round, room, stream);
  const writer = new TrialWriter(choices, stream, { cycle, mayHeal: isPrefix, start });
  for (const trial of trials) writer.add(trial);
  const added = isPrefix ? writer.end - start + SECOND : 0;
  writer.addIdlePolls(span.chaos + added);

  const merged = <A extends { readonly at: Micros }>(
    own: readonly A[],
    planned: readonly A[],
  ): readonly A[] =>
    [...own, ...planned.map((item) => (item.at < start ? item : { ...item, at: item.at + added }))].sort(
      (a, b) => a.at - b.at,
    );
  return {
    ...input,
    plan: {
      ...plan,
      faults: merged(writer.faults, plan.faults),
      requests: merged(writer.requests, plan.requests),
    },
    span: { ...span, chaos: span.chaos + added },
  };
}

/** Deals the trials out to the runs of a cycle in turn, so that each run begins with promising ones. */
function chooseTrials(
  all: readonly Trial[],
  round: number,
  room: Micros,
  stream: Stream,
): { readonly trials: readonly Trial[]; readonly cycle: number } {
  const total = lengthOf(all);
  const usual = Math.min(room, Math.max(PHASE.min, total / RUNS_IN_A_CYCLE.usual));
  const runs = Math.min(RUNS_IN_A_CYCLE.max, Math.ceil(total / usual));
  const cycle = Math.floor(round / runs);
  const dealt = all.filter((_, at) => at % runs === round % runs);
  const trials: Trial[] = [];
  const addIfWithin = (limit: Micros, trial: Trial): void => {
    if (lengthOf(trials) + trial.length <= limit) trials.push(trial);
  };
  // A lease may be longer than anything shows, so each later cycle has one stall of the greatest length.
  const longest = cycle === 0 ? undefined : dealt.find(({ action }) => action === 'stall');
  const lengthened = (trial: Trial): Trial =>
    trial === longest && trial.wait + STALL.max <= room / 2
      ? { ...trial, lasts: STALL.max, length: trial.wait + STALL.max }
      : trial;
  for (const trial of cycle < 2 ? dealt : stream.shuffle(dealt)) addIfWithin(room, lengthened(trial));
  // What a hold shows depends on the requests that it gets, so the best ones are repeated.
  const holds = all.filter(({ action }) => action === 'hold').slice(0, REPEATED_HOLDS);
  for (const [at, trial] of stream.shuffle(holds).entries()) addIfWithin(at < 2 ? room : usual, trial);
  // After a kill, the work may stand still until a lease has expired.
  return {
    trials: trials.toSorted((a, b) => Number(a.action === 'kill') - Number(b.action === 'kill')),
    cycle,
  };
}

function lengthOf(trials: readonly Trial[]): Micros {
  return trials.reduce((sum, { length }) => sum + length, 0);
}

/** Turns trials into the faults and requests of a plan, one after the other. */
class TrialWriter {
  readonly faults: TimedFault[] = [];
  readonly requests: TimedRequest[] = [];
  /** The time at which the last trial is over. */
  end: Micros;
  /** The time at which the last stall is over. */
  private stallsEnd: Micros;
  private readonly choices: ServiceChoices;
  private readonly stream: Stream;
  private readonly supply: WorkRequests;
  /** `mayHeal` is false if the end of a stall would also end the other faults of the plan. */
  private readonly run: { readonly cycle: number; readonly mayHeal: boolean; readonly start: Micros };
  private readonly spacing: Micros;

  constructor(choices: ServiceChoices, stream: Stream, run: TrialWriter['run']) {
    this.choices = choices;
    this.stream = stream;
    this.run = run;
    this.supply = new WorkRequests(choices.repeatable);
    // The first requests still open connections.
    this.end = run.start + SECOND / 2;
    this.stallsEnd = run.start;
    const serviceTime = choices.calibration?.serviceTime ?? 0;
    this.spacing = Math.max(MIN_SPACING, Math.ceil((3 * serviceTime) / MILLISECOND) * MILLISECOND);
  }

  add(trial: Trial): void {
    const { gap, action, wait, length } = trial;
    const { stream, supply, spacing, run } = this;
    const { recipes } = supply;
    const known = gap.origin === 'heartbeat' ? [] : gap.recipes;
    const { requests: recipe, lag } =
      known.length > 0
        ? stream.pick(known)
        : { requests: recipes.length > 0 ? stream.pick(recipes) : [], lag: 0 };
    const first = supply.create(recipe);
    this.requests.push(...first.map((request, n) => ({ ...request, at: this.end + n * spacing })));
    const sentAt = this.end + Math.max(0, first.length - 1) * spacing;
    // An earlier result would belong to the work of an earlier trial.
    const early = Math.floor(Math.max(0, lag - (wait - lag)) / MILLISECOND) * MILLISECOND;
    const at = sentAt + early;
    const after = { state: RESULT + gap.pattern, within: wait - early + SECOND };
    if (gap.hasResponse || action !== 'hold') this.faults.push({ at, after, fault: faultOf(trial) });
    if (action === 'hold' || (action === 'stall' && stream.chance(0.5))) {
      const addsWork = gap.origin === 'request' || gap.origin === 'heartbeat' || stream.chance(0.3);
      const rivals = supply.rivals(recipe, stream, addsWork);
      const delayOf = (n: number): { readonly delay?: Micros } =>
        gap.hasResponse ? { delay: (n + 1) * spacing } : n === 0 ? {} : { delay: n * spacing };
      this.requests.push(
        ...rivals.map((request, n) => ({ ...request, at, after: { ...after, ...delayOf(n) } })),
      );
    }
    if (action === 'stall' && run.mayHeal) {
      const delay = AFTER_TAKEOVER[run.cycle === 0 ? 0 : stream.int(0, AFTER_TAKEOVER.length - 1)] ?? 1;
      const takeover = { state: SAME_RESULT + gap.pattern, delay, within: length - early - delay };
      this.faults.push({ at, after: takeover, fault: { kind: 'heal', target: 'all' } });
    }
    this.end = sentAt + length;
    if (action === 'stall') this.stallsEnd = this.end;
  }

  /**
   * Aims at the polls that have had no result without faults, such as a search for failed jobs, and at the unknown call that
   * follows each. Only other faults give them a result, so these trials wait beside them, until the given time. No response
   * is lost before the stalls are over, because that would be the one with which another program takes the work over.
   */
  addIdlePolls(until: Micros): void {
    const { calibration, trialKinds = [] } = this.choices;
    const polls = (calibration?.callGaps ?? []).filter(
      ({ origin, hasResponse }) => origin === 'idle poll' && hasResponse,
    );
    for (const { pattern } of this.stream.shuffle(polls).slice(0, IDLE_POLLS.max)) {
      const add = (
        at: Micros,
        state: string,
        fault: Fault & { readonly kind: 'holdResponse' | 'loseResponse' },
      ): void => {
        const within = until - at - IDLE_POLLS.hold;
        if (within > 0 && trialKinds.includes(fault.kind))
          this.faults.push({ at, after: { state: state + pattern, within }, fault });
      };
      add(this.run.start, RESULT, { kind: 'holdResponse', node: PEER, for: IDLE_POLLS.hold });
      add(this.stallsEnd, NEXT_RESULT, { kind: 'loseResponse', node: PEER });
    }
  }
}

function faultOf({ action, isPause, lasts }: Trial): Fault {
  if (action === 'kill') return { kind: 'crash', node: PEER, signal: 'SIGKILL' };
  if (action === 'lose') return { kind: 'loseResponse', node: PEER };
  return { kind: isPause ? 'pause' : 'holdResponse', node: PEER, for: lasts };
}
