import { formatStatus } from '../flow/step.ts';
import type { Snapshot, StepRequest } from '../flow/step.ts';
import type { ServerKind } from '../lab/actor.ts';
import type { Timing } from '../lab/experiment.ts';
import type { ExperimentPlan } from '../verdict/evaluate-failures.ts';
import type { CheckFinding, Trigger } from '../verdict/finding.ts';

/** A request under test. */
export interface Subject {
  /** The route as it is guessed from the path, such as `PATCH /features/:id`. The ids of findings have this form. */
  readonly route: string;
  /** The route as the framework's router knows it, such as `PATCH /features/:name`. */
  readonly declaredRoute?: string | undefined;
  readonly request: StepRequest;
}

/** The name under which the route of a request is counted and shown. */
export function routeNameOf({ route, declaredRoute }: Pick<Subject, 'route' | 'declaredRoute'>): string {
  return declaredRoute ?? route;
}

/**
 * The description of a series of experiments from one snapshot. It is plain JSON, and does not depend on the
 * results of other probes.
 */
export interface Probe {
  /**
   * `race` interleaves two requests. `break` and `kill` interrupt one request, and retry it. `alone` compares
   * nothing, and only looks for a crash or a violation.
   */
  readonly kind: 'race' | 'break' | 'kill' | 'alone';
  /** The requests. With only one, a race sends that request twice. */
  readonly subjects: readonly [Subject, Subject?];
  /**
   * The number of instances of the service. With 2, the second request goes to the other instance. Default:
   * 1.
   */
  readonly instances?: number;
  readonly timing: Timing;
  /** Tables and columns that are not compared. */
  readonly ignore: readonly string[];
  /** Tables that other requests are known to read, and that are therefore no mere logs. */
  readonly read?: readonly string[];
  /**
   * `best` runs only the most promising interleavings or faults, and `rest` only the others. The default is
   * all of them. With `sequential`, a race runs none, and only finds out whether its requests compete.
   */
  readonly part?: 'best' | 'rest' | 'sequential';
  /** The interleaving or fault to try first, because it has produced a finding before. */
  readonly first?: Trigger;
  /** Whether the requests of a race are interleaved only if the first changes what the second reads. */
  readonly needsCompetition?: true;
  /** For `alone`: the experiment after which it waits for the service's timers. By default, it looks around one request. */
  readonly after?: ExperimentPlan;
  /** For `alone`: the requests of the flow that it sends first. */
  readonly preceding?: readonly StepRequest[];
  readonly state: Snapshot;
}

/** Receives the findings of a probe while it runs. */
export interface ProbeListener {
  /** Receives a finding. Returns whether the probe should continue. */
  found(finding: CheckFinding): boolean;
  /** Whether the calls of findings need their source lines. */
  readonly wantsSources: boolean;
  /** The signatures of the findings that have enough examples. */
  readonly known: readonly string[];
  /** The entries of `check.yaml` that accept findings. That of a crash is also its signature. */
  readonly accepted?: readonly string[];
}

/** An experiment that has left timers pending, and so is repeated in a probe that waits for them. */
export interface Aftermath {
  /** It is the same for the experiments of which one is enough. */
  readonly key: string;
  readonly plan: ExperimentPlan;
  readonly subjects: Probe['subjects'];
}

/** The summary of a probe that has ended. */
export interface ProbeEnd {
  /** The reason why the probe could not run, or null if it ran. */
  readonly skipped: string | null;
  /** Whether it had nothing to check, as when the second request does not fit the data of the first. */
  readonly isInapplicable?: boolean;
  /** Whether the application seems to lack the route of the second request: that gets the 404 of an unknown path. */
  readonly lacksRoute?: boolean;
  /** Whether it was skipped because a request fails without any interference. */
  readonly failsAlone?: boolean;
  /** Why some of its experiments do not count. */
  readonly gap?: string;
  /** The tables of its state that its requests need, as `node table`. */
  readonly neededTables?: readonly string[];
  /** What it has learned about tables. `noise` names what a middleware writes differently each time. */
  readonly roles?: Readonly<Record<'logLike' | 'used' | 'noise', readonly string[]>>;
  /** The refusals that a request of a race gets only after the other, by their keys. */
  readonly competed?: readonly { readonly route: string; readonly key: string }[];
  /** For an interruption: the calls of the undisturbed request, and whether it had to leave them alone. */
  readonly calls?: readonly {
    readonly server: ServerKind;
    readonly isWrite: boolean;
    readonly isUnbreakable: boolean;
  }[];
  /** The requests that need a probe `alone`, because they may have caused a crash or a violation. */
  readonly suspected?: readonly Subject[];
  readonly aftermaths?: readonly Aftermath[];
  /** The violated properties that its findings about wrong data stand for. */
  readonly covered?: readonly string[];
  /** For `alone`: whether it has found no failure. */
  readonly isInconclusive?: true;
  /** Whether the part `best` has left out further interleavings or faults. */
  readonly hasRest?: boolean;
  /** Whether the service serialized the two requests in its own memory, which two instances could not do. */
  readonly needsTwoInstances?: boolean;
}

/** Ends a probe whose requests have different results when they are repeated on the same data. */
export function skipAsUnrepeatable(subject: Subject, difference: string | null): ProbeEnd {
  const detail = difference === null ? '' : ` (${difference})`;
  return {
    skipped: `${routeNameOf(subject)} has another result when it is repeated on the same data${detail}: the service or a stub may keep state in its memory`,
  };
}

/** Ends a probe whose request fails without any interference. */
export function skipAsFailingAlone(subject: Subject, status: number | undefined): ProbeEnd {
  return {
    skipped: `${routeNameOf(subject)} fails on its own (${formatStatus(status ?? 0)})`,
    failsAlone: true,
  };
}
