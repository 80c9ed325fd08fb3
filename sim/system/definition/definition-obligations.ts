import type { SystemInput } from '../../input/system-input.ts';
import { unitDoubts } from '../../property/obligations.ts';
import type { ObligationResult } from '../../property/obligations.ts';
import type { RunResult } from '../../world/spec/run-spec.ts';

/** What a system's definition says about its runs. */
interface Intent {
  /** Its option `chaos`, in microseconds. */
  readonly chaos: number;
  /** Whether it has clients that are processes, and generates no requests for them. They must then act by themselves. */
  readonly hasClientsWithoutRequests: boolean;
}

/** Returns the obligations that reveal a definition under which nothing can happen. */
export function definitionObligations(
  { chaos, hasClientsWithoutRequests }: Intent,
  { span }: SystemInput,
  { counts, violation }: RunResult,
): readonly ObligationResult[] {
  if (violation !== null) return [];
  const ofClients = {
    id: 'the clients',
    isMet: counts.requests + counts.sent > 0,
    reason: 'because no run had a request or a message',
    remedy: "Give the system the option 'requests'.",
  };
  return [
    // A scenario can state another duration.
    ...(span.chaos === chaos ? unitDoubts('the system', 'chaos', chaos) : []),
    ...(hasClientsWithoutRequests ? [ofClients] : []),
  ];
}
