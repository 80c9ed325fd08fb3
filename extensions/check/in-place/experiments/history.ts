import type { Snapshot, StepRequest } from '../../experiments/flow/step.ts';
import type { RoutedStep } from '../../experiments/plan/plan-probes.ts';
import { namesRowIn } from '../../experiments/plan/siblings.ts';
import { userOf } from '../../experiments/plan/variants.ts';
import type { Probe, Subject } from '../../experiments/probes/probe.ts';
import type { VisitedKind } from './probe-agenda.ts';

/** The number of earlier requests that are kept. They provide other users and refused requests. */
const MAX_STEPS = 200;

const isAlike = (a: StepRequest, b: StepRequest): boolean =>
  a.method === b.method && a.path === b.path && a.body === b.body;

/** The requests that the tests have sent to one set of copies. Their states can be restored only there. */
export class History {
  readonly steps: RoutedStep[] = [];
  /** The surveyed kinds of request, by label. */
  readonly kinds = new Map<string, VisitedKind>();
  /** The last request that has changed data. */
  latest?: { readonly label: string; readonly step: RoutedStep };
  /** The contents of each copy before the first request that could use it. */
  private initial: Snapshot = {};
  /** The native addons in the processes that may write files. */
  private addons: readonly string[] = [];

  add(step: RoutedStep, addons: readonly string[]): void {
    if (this.steps.push(step) > MAX_STEPS) this.steps.shift();
    this.initial = { ...step.before, ...this.initial };
    this.addons = addons;
  }

  /** Says why a probe could damage files that Lockstep does not see, if it could. */
  dangerOf({ subjects }: Probe): string | undefined {
    if (this.addons.length === 0) return undefined;
    return subjects.some((subject) => subject !== undefined && this.mayUseExistingRow(subject))
      ? `${this.addons.join(' and ')} may write files that Lockstep cannot divert, so experiments leave alone the rows that the tests have not created`
      : undefined;
  }

  /**
   * Whether the tests have not sent a request, and it may act on a row which they have not created: it names a row of
   * the initial data, or it has the credentials of another user.
   */
  private mayUseExistingRow(subject: Subject): boolean {
    const alike = [this, ...this.kinds.values()]
      .flatMap(({ steps }) => steps)
      .filter(({ request }) => isAlike(request, subject.request));
    if (alike.length === 0) return namesRowIn(subject, this.initial);
    return alike.every(({ request }) => userOf(request) !== userOf(subject.request));
  }
}
