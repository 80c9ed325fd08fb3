import type { RoutedStep } from '../../experiments/plan/plan-probes.ts';
import type { VisitedKind } from './probe-agenda.ts';

/** The number of earlier requests that are kept. They provide other users and refused requests. */
const MAX_STEPS = 200;

/** The requests that the tests have sent to one set of copies. Their states can be restored only there. */
export class History {
  readonly steps: RoutedStep[] = [];
  /** The surveyed kinds of request, by label. */
  readonly kinds = new Map<string, VisitedKind>();
  /** The last request that has changed data. */
  latest?: { readonly label: string; readonly step: RoutedStep };

  add(step: RoutedStep): void {
    if (this.steps.push(step) > MAX_STEPS) this.steps.shift();
  }
}
