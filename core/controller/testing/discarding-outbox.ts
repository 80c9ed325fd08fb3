import type { Outbox } from '../../process/process.ts';

function nothing(): void {
  return;
}

/** An outbox that discards all effects. */
export const discardingOutbox: Outbox<unknown, unknown, unknown, unknown> = {
  send: nothing,
  save: nothing,
  setTimer: nothing,
  clearTimer: nothing,
  respond: nothing,
  note: nothing,
  halt: nothing,
};
