import type { Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import { programOf } from '../runtime/program-states.ts';
import { isEngineError, isTolerated, parseLoggedError } from '../runtime/tolerated-errors.ts';
import { kindOf } from './ready-made/operations.ts';
import type { Operation } from './ready-made/operations.ts';

const INTERNAL_SERVER_ERROR = 500;

/** Captures the name of the function in the first frame of a stack that has a location, unless it is anonymous. */
const FIRST_FRAME = /\n\s+at (?:async )?(?:.*<anonymous> \(|(.+) \()?[^()\s]+:\d+:\d+/;

/** The hint for what {@link FaultyCode} finds. */
export const FIX_OR_TOLERATE = "Fix it, or name the error in the program's option tolerate.";

/**
 * A fault excuses the server errors around it, whatever their cause. But if the project's own code has logged an error of
 * the language during such a request, that code is faulty, whether or not a fault has led there.
 */
export class FaultyCode implements Monitor<ProcessTypes> {
  private readonly view: WorldView<ProcessTypes>;
  private last: { at: Micros; error: string; functionName: string | undefined } | undefined;

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
  }

  /** Describes such an error behind a response that has just arrived, as in `total in app.js:3:7 (TypeError: …)`. */
  behind(sent: Pick<Operation, 'request' | 'requestedAt'>, status: number): string | undefined {
    const { last } = this;
    if (status !== INTERNAL_SERVER_ERROR || last === undefined || last.at < sent.requestedAt)
      return undefined;
    // A signature has no line number, so this name tells the handlers of one file apart.
    return `${last.functionName ?? kindOf(sent.request)} in ${last.error}`;
  }

  onNote(node: NodeIndex, observed: unknown): void {
    const note = observed as LogNote | null;
    if (note?.kind !== 'log' || note.level !== 'error') return;
    const text = readableLine(note.text);
    const { message, place } = parseLoggedError(text);
    if (!isEngineError(message) || place === null || place.includes('node_modules')) return;
    if (isTolerated(text, programOf(this.view.state(node))?.invocation.tolerate ?? [])) return;
    this.last = {
      at: this.view.now,
      error: `${place} (${message})`,
      functionName: FIRST_FRAME.exec(text)?.[1],
    };
  }
}
