import type { ClusterContext, ClusterFamily } from '../../cluster.ts';
import { asNamedIn } from '../../declaration.ts';
import { MemberChecker } from './member-checker.ts';
import { WorkSampler } from './progress/work-sampler.ts';
import { PACE_PROPERTIES } from './properties.ts';
import { StepRecorder } from './record/step-recorder.ts';
import { Verdicts } from './verdicts.ts';

/** Returns the family of the guarantees about speed, waste and progress. A run checks only those that it names. */
export function pace(context: ClusterContext): ClusterFamily {
  return {
    name: 'pace',
    properties: PACE_PROPERTIES.map((property) =>
      asNamedIn(context.named ?? [], { ...property, onlyIfNamed: true }),
    ),
    monitor(view, report) {
      const verdicts = new Verdicts(view, report);
      const recorder = new StepRecorder(view, (first) => new MemberChecker(verdicts, first));
      return new WorkSampler(context, verdicts, recorder);
    },
  };
}
