import type { Micros } from '../clock/micros.ts';
import { mapNodes, nodesOfFault } from '../faults/map-nodes.ts';
import type { SystemInput } from '../input/system-input.ts';
import type { KeptPlan } from '../world/events/agenda.ts';
import { harmIn } from './baseline.ts';
import type { Baseline, Disturbance } from './baseline.ts';
import type { Trial, TrialOutcome } from './trial.ts';
import type { Variation } from './variation.ts';

/** Makes runs until there is an answer: it yields what to run, and is told how that came out. */
export type Search<R> = Generator<Trial, R, TrialOutcome>;

/** A fault of the plan, or a request that is no client's. */
export interface Part {
  readonly kind: 'fault' | 'request';
  /** Its position in the plan. */
  readonly position: number;
  readonly at: Micros;
}

/** By name of a node: a symbol that stands for it, such as `@leader`. */
export type Roles = Readonly<Record<string, string>>;

/** From where on a run goes another way. */
export interface Start {
  readonly since: Micros;
  /** The number of the last event before that. */
  readonly after: number;
  /** Whether faults strike nodes by their roles, such as `@leader`, and not by name. */
  readonly byRole: boolean;
}

/** Fresh draws that decide whether something brings a wait back, and in how many of them it has to. */
export const DRAWS = 5;
export const ENOUGH = 4;

/** A wait has come back if so much of it has. */
export const HALF = 0.5;

/** A run, and others that differ from it by a setting. */
export interface Explained {
  readonly input: SystemInput;
  readonly variations: readonly Variation[];
}

/** Runs with parts of a plan, which tell how much of a disturbance is left. */
export class Experiments {
  private readonly input: SystemInput;
  private readonly parts: readonly Part[];
  private readonly actual: TrialOutcome;
  private readonly usual: Baseline;

  private readonly variations: readonly Variation[];
  /** What was left in runs that were made, by what these had. */
  private readonly known = new Map<string, number>();

  constructor(
    { input, variations }: Explained,
    parts: readonly Part[],
    actual: TrialOutcome,
    usual: Baseline,
  ) {
    this.input = input;
    this.variations = variations;
    this.parts = parts;
    this.actual = actual;
    this.usual = usual;
  }

  /** How much of it there is, in the mean of these draws, if only these parts go on from a moment. */
  *left(
    time: Disturbance,
    kept: readonly Part[],
    start: Start,
    draws: readonly number[],
    from = this.input,
  ): Search<number> {
    const { usual, known } = this;
    const whole = harmIn(this.actual, time, usual);
    const span = time.orUntil === undefined ? time : { ...time, from: start.since, until: time.orUntil };
    const acting = kept.filter((part) => this.endOf(part) > start.since);
    const setting = this.variations.findIndex((variation) => variation.input === from);
    const among = acting.map(({ kind, position }) => `${kind} ${position}`).sort();
    const experiment = [
      setting,
      start.after,
      start.byRole,
      time.from,
      span.until,
      time.kind,
      ...among,
    ].join();
    let sum = 0;
    for (const draw of draws) {
      const key = `${draw},${experiment}`;
      let left = known.get(key);
      if (left === undefined) {
        const input = start.byRole ? this.byRole(from, start.since) : from;
        const plan = keptOf(this.input, this.parts, acting);
        const branch = { after: start.after, seed: `draw ${draw}`, until: span.until, kept: plan };
        left = Math.min(1, harmIn(yield { input, branch }, span, usual) / whole);
        known.set(key, left);
      }
      sum += left;
    }
    return sum / draws.length;
  }

  /** How much of it there is in the very run without these parts, with the draws of its seed. */
  *leftOfRun(time: Disturbance, parts: readonly Part[]): Search<number> {
    const { input, actual, usual } = this;
    const outcome = yield trialWithout(input, parts);
    return Math.min(1, harmIn(outcome, time, usual) / harmIn(actual, time, usual));
  }

  /** Whether it comes back in each of these draws. */
  *comesBack(
    time: Disturbance,
    kept: readonly Part[],
    start: Start,
    draws: readonly number[],
    from = this.input,
  ): Search<boolean> {
    for (const draw of draws) if ((yield* this.left(time, kept, start, [draw], from)) < HALF) return false;
    return true;
  }

  /** In which of the draws after the `first` it comes back; fewer are made, once they cannot be enough. */
  *again(time: Disturbance, kept: readonly Part[], start: Start, first = 0): Search<Again> {
    const draws: number[] = [];
    for (let of = 1; of <= DRAWS; of += 1) {
      if (yield* this.comesBack(time, kept, start, [first + of])) draws.push(first + of);
      else if (of - draws.length > DRAWS - ENOUGH) return { draws, of };
    }
    return { draws, of: DRAWS };
  }

  /** The settings with which these parts do not bring it back, if they do with those of the run. */
  *remedies(time: Disturbance, kept: readonly Part[], { byRole }: Start): Search<readonly Variation[]> {
    if (this.variations.length === 0) return [];
    const draws = [1, 2, 3];
    // Other settings can matter from the first event on, and others than in the run may lead then.
    let start = { since: 0, after: 0, byRole };
    if (!(yield* this.comesBack(time, kept, start, draws))) {
      start = { ...start, byRole: !byRole };
      if (!(yield* this.comesBack(time, kept, start, draws))) return [];
    }
    const found: Variation[] = [];
    for (const variation of this.variations) {
      let isRemedy = true;
      for (const draw of draws)
        isRemedy &&= !(yield* this.comesBack(time, kept, start, [draw], variation.input));
      if (isRemedy) found.push(variation);
    }
    return found;
  }

  /** The ways to go on from a moment: with faults that name nodes, and, if the system has roles, with faults that name these. */
  startsAt(since: Micros): readonly Start[] {
    const hasRoles = [...this.actual.strikes.values()].some(({ roles }) => roles.size > 0);
    const after = this.eventBefore(since);
    return (hasRoles ? [false, true] : [false]).map((byRole) => ({ since, after, byRole }));
  }

  /** The last event before a moment at which something of the plan happens, or a client asks. */
  eventBefore(at: Micros): number {
    const { strikes, waits } = this.actual;
    return strikes.get(at)?.after ?? waits.find(({ from }) => from === at)?.after ?? 0;
  }

  /** Until when it acts, as planned; at the latest, all faults end with the chaos. */
  endOf({ kind, position, at }: Part): Micros {
    const { plan, span } = this.input;
    const planned = kind === 'fault' ? plan.faults[position]?.fault : undefined;
    if (planned === undefined) return at + 1;
    if ('when' in planned && planned.when !== undefined) return span.chaos;
    const lasts = 'for' in planned && planned.for !== undefined ? Math.max(1, planned.for) : Infinity;
    return Math.min(span.chaos, at + lasts);
  }

  /** By name of a node: the role by which a part strikes it after this start. */
  rolesOf({ kind, position, at }: Part, { since, byRole }: Start): Roles {
    const fault =
      kind === 'fault' && byRole && at >= since ? this.input.plan.faults[position]?.fault : undefined;
    const named = fault === undefined ? [] : nodesOfFault(fault);
    const roles = [...(this.actual.strikes.get(at)?.roles ?? [])];
    return Object.fromEntries(roles.filter(([node]) => named.includes(node)));
  }

  /** The input with the roles of nodes in place of their names, in faults from a moment on: with other delays, others have them. */
  private byRole(input: SystemInput, since: Micros): SystemInput {
    const { plan } = input;
    const faults = plan.faults.map((timed) => {
      const roles = this.actual.strikes.get(timed.at)?.roles;
      if (timed.at < since || roles === undefined || roles.size === 0) return timed;
      const fault = mapNodes(timed.fault, { node: (ref) => roles.get(ref) ?? ref });
      return fault === null ? timed : { ...timed, fault };
    });
    return { ...input, plan: { ...plan, faults } };
  }
}

/** Draws in which a wait has come back, of so many. */
export interface Again {
  readonly draws: readonly number[];
  readonly of: number;
}

/** The very run without these parts, with the draws of its seed. */
export function trialWithout(input: SystemInput, parts: readonly Part[]): Trial {
  const { plan } = input;
  const isKept = (kind: Part['kind'], at: number): boolean =>
    !parts.some((part) => part.kind === kind && part.position === at);
  const faults = plan.faults.filter((_, at) => isKept('fault', at));
  const requests = plan.requests.filter((_, at) => isKept('request', at));
  return { input: { ...input, plan: { ...plan, faults, requests } }, branch: null };
}

/** Everything of a plan but those of the parts that are not kept. */
export function keptOf(
  { plan }: SystemInput,
  parts: readonly Part[],
  kept: readonly Part[],
): Required<KeptPlan> {
  const all = { faults: new Set(plan.faults.keys()), requests: new Set(plan.requests.keys()) };
  for (const part of parts)
    if (!kept.includes(part)) (part.kind === 'fault' ? all.faults : all.requests).delete(part.position);
  return all;
}
