import { SECOND } from '../../../sim/index.ts';
import { TOO_MANY_REQUESTS, formatStatus, isSuccess } from '../flow/step.ts';
import type { Snapshot, StepRequest } from '../flow/step.ts';
import type { ActorName } from '../lab/actor.ts';
import type { Lab } from '../lab/lab.ts';
import { Trial } from '../lab/trial.ts';
import type { Outcome, Timing } from '../lab/trial.ts';
import { differencesOf } from '../verdict/differences.ts';
import { effectsOf } from '../verdict/effects.ts';
import type { Effects } from '../verdict/effects.ts';
import type { CheckFinding, Trigger } from '../verdict/finding.ts';
import { GeneratedValues } from '../verdict/generated-values.ts';
import { filterSignificant } from '../verdict/harm.ts';

/** A request under test. */
export interface Subject {
  /** `PATCH /features/:id` */
  readonly route: string;
  readonly request: StepRequest;
}

/** A series of experiments from one state, as JSON. It needs nothing that other probes have learnt. */
export interface Probe {
  /** `race`: interleaves two requests. `break` and `kill`: interrupt one, and retry it. */
  readonly kind: 'race' | 'break' | 'kill';
  /** One or two. A race of one is the request against itself. */
  readonly subjects: readonly [Subject, Subject?];
  /** 2: the second request goes to another instance of the service. Default: 1. */
  readonly instances?: number;
  readonly timing: Timing;
  /** Tables and columns that are not compared. */
  readonly ignore: readonly string[];
  /** Only the most promising interleavings or faults, or only the others. Default: all. */
  readonly part?: 'best' | 'rest';
  /** What to try first. */
  readonly first?: Trigger;
  readonly state: Snapshot;
}

/** Takes what a probe finds, as it goes. */
export interface ProbeListener {
  /** Returns whether the probe is to go on. */
  found(finding: CheckFinding): boolean;
  /** Whether findings are to have the source lines of their calls. */
  readonly wantsSources: boolean;
  /** The ids of findings that need not be looked for again. */
  readonly known: readonly string[];
}

/** How a probe has ended. */
export interface ProbeEnd {
  /** Why it did not apply; null if it did. */
  readonly skipped: string | null;
  /** Whether its part has left out further interleavings or faults. */
  readonly hasRest?: boolean;
  /** Whether the service itself kept the two requests apart, which two instances would not. */
  readonly needsTwoInstances?: boolean;
}

/** Tokens hold whole seconds, so a repetition must be at least one later. */
const REPEAT_DELAY = 1.1 * SECOND;
/** One request with hundreds of calls must not use up the time of all others. */
const BEST_PART = 6;
const MAX_REPEATS = 3;

/** Runs the experiments of one probe, and learns generated values from their repetition. */
export class ProbeRun {
  readonly lab: Lab;
  readonly probe: Probe;
  /** Grows by the tables that the service writes to when it starts. */
  readonly ignored: string[];
  private readonly listener: ProbeListener;
  private readonly generated = new GeneratedValues();
  /** The worst harm of each id so far. */
  private readonly reported = new Map<string, number>();

  constructor(lab: Lab, probe: Probe, listener: ProbeListener) {
    this.lab = lab;
    this.probe = probe;
    this.listener = listener;
    this.ignored = [...probe.ignore];
  }

  subject(name: ActorName): Subject {
    const [a, b = a] = this.probe.subjects;
    return name === 'A' ? a : b;
  }

  /** The interleavings or faults of this probe's part, and whether others follow. */
  partOf<T>(all: readonly T[]): { readonly part: readonly T[]; readonly hasRest: boolean } {
    const { part } = this.probe;
    const hasRest = part === 'best' && all.length > 2 * BEST_PART;
    return {
      part: hasRest ? all.slice(0, BEST_PART) : part === 'rest' ? all.slice(BEST_PART) : all,
      hasRest,
    };
  }

  trial(title: string): Promise<Trial> {
    return Trial.from(this.lab, this.probe.state, this.probe.timing, title, this.requests);
  }

  get requests(): readonly StepRequest[] {
    return [this.subject('A').request, this.subject('B').request];
  }

  send(trial: Trial, name: ActorName): ReturnType<Trial['send']> {
    return trial.send(name, this.subject(name).request, name === 'B' ? this.probe.instances : 1);
  }

  /** Sends the requests one after the other. */
  async sequence(...names: readonly ActorName[]): Promise<Outcome> {
    const run = async (): Promise<Outcome> => {
      const trial = await this.trial(names.map((name) => this.subject(name).route).join(', then '));
      for (const name of names) {
        this.send(trial, name);
        await trial.finish();
      }
      return trial.outcome();
    };
    const outcome = await run();
    if (outcome.statuses[names[0] ?? 'A'] !== TOO_MANY_REQUESTS) return outcome;
    await this.lab.escapeRateLimit();
    return run();
  }

  /** Sends one request on its own. `A` was recorded in this state; `B` may well fail in it, unless a finding says otherwise. */
  sendAlone(name: ActorName): Promise<Outcome> {
    const isExpected = ({ statuses }: Outcome): boolean =>
      isSuccess(statuses[name]) || (name === 'B' && this.probe.first === undefined);
    return this.lab.retryAfterRestart(this.probe.state, () => this.sequence(name), isExpected);
  }

  /** Runs an experiment again. `isLast`: its calls may be shown. */
  async repeat<T>(experiment: () => Promise<T>, isLast = false): Promise<T> {
    await this.lab.separateRuns(REPEAT_DELAY);
    this.lab.findSources(isLast && this.listener.wantsSources);
    try {
      return await experiment();
    } finally {
      this.lab.findSources(false);
    }
  }

  /**
   * Repeats requests in sequence until two runs in a row agree, since a periodic job may have disturbed one. Returns the last, or null if
   * they never do, or the first request now fails.
   */
  async repeatUntilStable(
    first: Outcome,
    names: readonly ActorName[],
    isShown = false,
  ): Promise<Outcome | null> {
    let last = first;
    for (let repeats = 0; repeats < MAX_REPEATS; repeats += 1) {
      const next = await this.repeat(() => this.sequence(...names), isShown);
      if (!isSuccess(next.statuses[names[0] ?? 'A'])) return null;
      this.learn(last, next);
      if (filterSignificant(differencesOf(this.effects(next), this.effects(last))).length === 0) return next;
      last = next;
    }
    return null;
  }

  /** Takes two outcomes of the same experiment. */
  learn(first: Outcome, second: Outcome): void {
    this.generated.learn(first.changes, second.changes);
  }

  effects({ changes }: Outcome): Effects {
    return effectsOf(changes, this.generated, this.ignored);
  }

  /** Whether a finding would add nothing. */
  isKnown({ id, harm }: CheckFinding): boolean {
    return this.listener.known.includes(id) || (this.reported.get(id) ?? -1) >= harm;
  }

  /** Whether the service is known to crash. */
  get hasCrashed(): boolean {
    return [...this.listener.known, ...this.reported.keys()].some((id) => id.startsWith('crash '));
  }

  /** Returns whether the probe is to go on. */
  report(finding: CheckFinding): boolean {
    if (this.isKnown(finding)) return true;
    this.reported.set(finding.id, finding.harm);
    return this.listener.found(finding);
  }
}

/** Why a probe does not apply if its requests have no repeatable result. */
export function skipAsErratic({ route }: Subject): ProbeEnd {
  return {
    skipped: `${route} has another result when it is repeated on the same data: the service may keep state in its memory`,
  };
}

/** Why a probe does not apply if a request fails without any interference. */
export function skipAsFailingAlone({ route }: Subject, status: number | undefined): ProbeEnd {
  return {
    skipped: `${route} fails on its own (${formatStatus(status ?? 0)})`,
  };
}
