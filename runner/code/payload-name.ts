import { kindOfPayload } from '../../sim/primitives/values/payloads.ts';

/** The name of a payload that has no kind. */
export const UNNAMED = 'message';

/** Names the kind of a message, request, response or note: by its field `kind` or `type`, or by itself if it is one word. */
export function nameOfPayload(payload: unknown): string {
  const kind = kindOfPayload(payload);
  if (kind !== UNNAMED) return kind;
  const word = typeof payload === 'object' && payload !== null && 'type' in payload ? payload.type : payload;
  return typeof word === 'string' && /^[a-z][a-z_-]{0,30}$/i.test(word) ? word : UNNAMED;
}
