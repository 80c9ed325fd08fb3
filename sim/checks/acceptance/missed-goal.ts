import type { AcceptanceResult } from '../property/acceptance-result.ts';
import type { ViolationDetail } from '../property/property.ts';

/** Describes a missed goal as a violation. Only one that has run out of time is reported as a missed deadline. */
export function violationOf({
  step,
  goal,
  since,
  evidence = [],
  obstacle: { nodes, what, isFinal = false },
}: Extract<AcceptanceResult, { kind: 'missed' }>): ViolationDetail {
  const [node = null, ...others] = new Set(nodes);
  const bound = `${goal.within} µs`;
  const outcome = isFinal ? 'fails' : `takes more than ${bound}`;
  return {
    node,
    others,
    message: `After the faults, ${goal.description} ${outcome}: ${what}.`,
    expected: `success within ${bound}, in the step '${step}' of the acceptance phase`,
    seen: what,
    ...(evidence.length > 0 && { evidence }),
    ...(!isFinal && { since }),
  };
}
