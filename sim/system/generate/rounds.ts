import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { Fault, LinkRef, TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { streams } from '../../primitives/random/streams.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import { pacingTimers } from '../../runs/input/pacing-timers.ts';
import type { ObservedTimer } from '../../runs/input/pacing-timers.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { NetworkProfile } from '../../world/spec/system.ts';

/** The nodes, kinds of fault, requests and timers from which rounds are drawn. */
export interface RoundChoices {
  readonly nodes: readonly string[];
  readonly members: readonly string[];
  readonly faults: readonly FaultOption[];
  readonly requests: Readonly<Record<string, readonly unknown[]>>;
  /** The fields of the network that the system has stated. */
  readonly network: Partial<NetworkProfile>;
  /** Whether old messages may arrive again, provided that the network and the kinds of fault could cause that. */
  readonly mayRedeliver: boolean;
  /** Returns the members' timers, which may take a run. */
  readonly timers: () => readonly ObservedTimer[];
}

type Sides = readonly [few: readonly string[], rest: readonly string[]];

/** The share of runs that begin with mixed rounds, and the share of the others that begin with turns. */
const SHARE = 0.5;
const MAX_ROUNDS = 40;
/** The longest delay of a `slow` fault. A copy of a message comes no later than such a fault could make it. */
const MAX_AGE = 30 * SECOND;

/**
 * Replaces the first faults and requests of some runs with rounds. Each round divides the members in another way, and has
 * requests. The next one follows closely, so a member that has fallen behind cannot catch up before it is needed for a
 * quorum. Independent faults rarely achieve that: they either leave a gap, or overlap and prevent all progress.
 */
export function withRounds(input: SystemInput, choices: RoundChoices): SystemInput {
  const { seed, plan, span } = input;
  const stream = streams(seed).stream('generate/rounds');
  const isMixed = stream.chance(SHARE);
  const timers = isMixed || stream.chance(SHARE) ? pacingTimers(choices.timers(), span.chaos) : [];
  if (timers.length === 0) return input;
  // Longer timers are likelier, because they detect failures.
  const { delay, isTimeout } = stream.weighted(timers.map((timer) => [timer, timer.delay[1]] as const));
  // A protocol may have no timer for its timeout, and look at the clock on each tick instead.
  const ticks = isMixed || isTimeout ? 1 : stream.int(4, 8);
  const rounds = new Rounds(stream, ticks * stream.int(...delay), choices);
  if (isMixed) rounds.addMixed(input);
  else rounds.addTurns(input);
  const merged = <Item extends { readonly at: Micros }>(own: Item[], others: readonly Item[]): Item[] =>
    [...own.filter(({ at }) => at < span.chaos), ...others.filter(({ at }) => at >= rounds.end)].toSorted(
      (a, b) => a.at - b.at,
    );
  return {
    ...input,
    plan: { faults: merged(rounds.faults, plan.faults), requests: merged(rounds.requests, plan.requests) },
  };
}

/** Draws the rounds of one run. */
class Rounds {
  readonly faults: TimedFault[] = [];
  readonly requests: TimedRequest[] = [];
  /** The end of the last round. */
  end: Micros = 0;
  private readonly stream: Stream;
  private readonly timeout: Micros;
  private readonly choices: RoundChoices;
  private readonly candidates: readonly Omit<TimedRequest, 'at'>[];

  constructor(stream: Stream, timeout: Micros, choices: RoundChoices) {
    this.stream = stream;
    this.timeout = timeout;
    this.choices = choices;
    const { nodes, requests } = choices;
    this.candidates = nodes.flatMap((node) => (requests[node] ?? []).map((body) => ({ node, body })));
  }

  /** Draws rounds that are independent of each other, and often end in the middle of an election. */
  addMixed({ profile, span }: SystemInput): void {
    const { stream, choices, candidates } = this;
    const { members, faults: kinds } = choices;
    const network = { ...profile.network, ...choices.network };
    // A restart matters after quick progress, and a late message during an election, which restarts would interrupt.
    const hasRestarts = stream.chance(0.5) && kinds.includes('crash');
    const isSlow = stream.chance(hasRestarts ? 0.25 : 0.75) && kinds.includes('slow');
    const hasCopies =
      choices.mayRedeliver &&
      network.order === 'any' &&
      choices.network.duplicate !== 0 &&
      kinds.includes('duplicate') &&
      kinds.includes('slow');
    for (let round = 0; round < MAX_ROUNDS && this.end < span.chaos; round += 1) {
      const at = this.end;
      // A short round ends before any node notices it, and a long one leads to an election.
      const length = stream.chance(0.6) ? this.timeouts(0.1, 0.5) : this.timeouts(1, 2);
      const overlap = isSlow && stream.chance(0.4) ? this.timeouts(0, 1) : 0;
      if (!stream.chance(0.15))
        for (const fault of this.division(this.sides(), 0.25, length + overlap))
          this.faults.push({ at, fault });
      if (candidates.length > 0)
        this.requests.push({ at: at + this.upTo(length / 4), ...stream.pick(candidates) });
      if (hasRestarts && stream.chance(0.5))
        this.addRestart(at + this.upTo(length), stream.pick(members), hasCopies);
      this.end += length;
    }
    // Slow links lengthen each step of an election, so that a round can end between two of them.
    const slowest = this.timeouts(0.4, 0.4);
    const lasts = Math.min(this.end, span.chaos - slowest);
    if (isSlow && slowest > network.latency[1])
      for (const target of linksBetween(members, members))
        this.faults.push({ at: 0, fault: { kind: 'slow', target, latency: [0, slowest], for: lasts } });
  }

  /**
   * Draws rounds in which the members take turns at being cut off, mostly for long enough to be replaced. Those that have
   * fallen behind are then needed for the next quorum.
   */
  addTurns({ span }: SystemInput): void {
    const { stream, choices, candidates } = this;
    const restarts = choices.faults.includes('crash') ? stream.pick([0, 0.5]) : 0;
    const breaks = stream.pick([0, 0.7]);
    const bursts = stream.pick([0, 0.5]);
    const partitions = stream.pick([0.5, 1]);
    let few: readonly string[] = [];
    for (let round = 0; round < MAX_ROUNDS && this.end < span.chaos; round += 1) {
      const [at, length] = [this.end, this.timeouts(1, 2)];
      const sides = this.sides(stream.chance(0.8) ? few : []);
      [few] = sides;
      for (const fault of this.division(sides, partitions, length)) this.faults.push({ at, fault });
      for (const node of stream.chance(restarts) ? choices.members : [])
        if (stream.chance(0.5)) this.addRestart(at, node, false);
      // The minority gets writes that it cannot commit, and reads that it must not answer.
      const cutOff = candidates.filter(({ node }) => few.includes(node));
      const near = cutOff.length > 0 ? cutOff : candidates;
      const burst = stream.chance(bursts) ? [near, candidates, candidates, candidates] : [];
      for (const some of candidates.length > 0 ? [near, near, ...burst] : [])
        this.requests.push({ at: at + this.upTo(length / 2), ...stream.pick(some) });
      // After a short break, the next round meets a member that is still rejoining.
      this.end += length + (stream.chance(breaks) ? this.timeouts(0.1, 0.4) : 0);
    }
  }

  /** Restarts a member before any other can notice. With `hasCopies`, it may then get old messages again. */
  private addRestart(at: Micros, node: string, hasCopies: boolean): void {
    const down = this.timeouts(0.01, 0.01);
    this.faults.push({ at, fault: { kind: 'crash', node, for: down } });
    const back = at + down + MILLISECOND;
    if (hasCopies && back < MAX_AGE && this.stream.chance(0.5))
      this.faults.push({ at: back, fault: { kind: 'redeliver', node } });
  }

  /** Draws a minority of the members, which has none of `spared`, and returns it with the rest. */
  private sides(spared: readonly string[] = []): Sides {
    const order = this.stream.shuffle(this.choices.members.filter((node) => !spared.includes(node)));
    const size = this.stream.int(1, Math.floor(this.choices.members.length / 2));
    return [order.slice(0, size), [...order.slice(size), ...spared]];
  }

  /** Draws the faults that separate a minority from some or all of the others. `partitions` is the chance of a clean split. */
  private division([few, rest]: Sides, partitions: number, lasts: Micros): readonly Fault[] {
    const { stream } = this;
    const { nodes, faults } = this.choices;
    if (stream.chance(partitions)) {
      const near = nodes.filter((node) => few.includes(node) || (!rest.includes(node) && stream.chance(0.5)));
      return [
        { kind: 'partition', groups: [near, nodes.filter((node) => !near.includes(node))], for: lasts },
      ];
    }
    const others = stream.chance(0.5) ? rest : rest.slice(0, stream.int(1, Math.max(1, rest.length - 1)));
    // Each direction works, is cut, or holds its messages until the next round.
    return [linksBetween(few, others), linksBetween(others, few)].flatMap((links) => {
      const kind = stream.pick([null, 'cut', faults.includes('clog') ? 'clog' : 'cut'] as const);
      return kind === null ? [] : links.map((link): Fault => ({ kind, link, for: lasts }));
    });
  }

  /** Draws a time between two multiples of the timeout, in whole milliseconds, and at least one. */
  private timeouts(from: number, to: number): Micros {
    const milliseconds = (multiple: number): number => Math.round((multiple * this.timeout) / MILLISECOND);
    return Math.max(1, this.stream.int(milliseconds(from), milliseconds(to))) * MILLISECOND;
  }

  /** Draws a time from 0 to `max`, in whole milliseconds. */
  private upTo(max: Micros): Micros {
    return this.stream.int(0, Math.floor(max / MILLISECOND)) * MILLISECOND;
  }
}

function linksBetween(senders: readonly string[], receivers: readonly string[]): readonly LinkRef[] {
  return senders.flatMap((from) => receivers.filter((to) => to !== from).map((to) => ({ from, to })));
}
