import { trace } from '../../../services/service-faults.ts';
import type { Message } from '../messages.ts';
import { errorField } from '../statements.ts';

/**
 * Records an injected fault if a standby's messages cancel a query or end a session. A real standby first waits for 30 s,
 * so it would do that at once only if it were far behind.
 */
export function noteRecoveryConflict(messages: readonly Message[]): void {
  if (
    messages.some(
      ({ kind, body }) => kind === 'E' && errorField(body, 'M').endsWith('conflict with recovery'),
    )
  )
    trace('cancels a query that conflicts with its log, as a standby that lags does', 'error');
}
