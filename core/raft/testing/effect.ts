import type { Micros, NodeId } from '../../process/process.ts';
import { assert } from '../types/invariant.ts';
import type { Durable } from '../types/log.ts';
import type { RaftNote } from '../types/note.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import type { RaftResponse } from '../types/request.ts';
import type { Message } from './test-network.ts';
import type { WordList } from './test-machine.ts';

/** An effect of a step that is visible outside the node: a message, a save, a response or a note. */
export type VisibleEffect =
  | { readonly kind: 'send'; readonly to: NodeId; readonly message: Message }
  | { readonly kind: 'save'; readonly durable: Durable<WordList> }
  | { readonly kind: 'respond'; readonly request: number; readonly response: RaftResponse<WordList> }
  | { readonly kind: 'note'; readonly note: RaftNote };

/** One effect of a step, as data. A timer effect with a null range clears the timer. */
export type Effect =
  | VisibleEffect
  | { readonly kind: 'timer'; readonly timer: number; readonly range: readonly [Micros, Micros] | null };

/** Returns an outbox that appends each effect to `effects`. */
export function recorderOf(effects: Effect[]): RaftOutbox<WordList> {
  return {
    send: (to, message) => effects.push({ kind: 'send', to, message }),
    save: (durable) => effects.push({ kind: 'save', durable }),
    setTimer: (timer, min, max) => {
      assert(min >= 0 && max >= min, 'a timer is armed for a sound range');
      effects.push({ kind: 'timer', timer, range: [min, max] });
    },
    clearTimer: (timer) => effects.push({ kind: 'timer', timer, range: null }),
    respond: (request, response) => effects.push({ kind: 'respond', request, response }),
    note: (note) => effects.push({ kind: 'note', note }),
    halt: (reason) => {
      assert(false, reason);
    },
  };
}
