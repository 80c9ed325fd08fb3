import type { ControllerStep, SentMessage } from './step.ts';

const CLIENT_RESPONSES: readonly string[] = ['result', 'answer', 'session', 'refused'];

/**
 * Returns the messages of a step without its responses to requests that an earlier step has forwarded. Any step sends
 * those at its end if they are complete or have timed out, so they say nothing about how it treats its own input.
 */
export function ownMessages({ was, is, sent }: Pick<ControllerStep, 'was' | 'is' | 'sent'>): SentMessage[] {
  const own = [...sent];
  for (const { tag, request } of was.forwarded?.pending ?? []) {
    if (is.forwarded?.pending.some((each) => each.tag === tag) === true) continue;
    // Two clients may use the same tag, but the response to the step's own request comes first.
    const at = own.findLastIndex(
      ({ message }) =>
        CLIENT_RESPONSES.includes(message.kind) && 'tag' in message && message.tag === request.tag,
    );
    if (at >= 0) own.splice(at, 1);
  }
  return own;
}
