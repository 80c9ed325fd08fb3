import type { Claim, Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import { failure } from '../../../../sim/checks/property/claim.ts';
import { normalizeMessage } from '../../../../sim/checks/property/signature.ts';
import type { Audit } from '../../../../sim/system/audit/audited-run.ts';
import { readableLine } from '../../runtime/labels/log-lines.ts';
import type { LogNote } from '../../runtime/labels/log-lines.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isEngineError, isTolerated, parseLoggedError } from '../../runtime/tolerated-errors.ts';
import { Lacks } from '../caught-refusals.ts';
import { NO_SERVER_ERRORS } from '../ready-made/no-server-errors.ts';
import { kindOf, trackOperations } from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';

const INTERNAL_SERVER_ERROR = 500;

/** Captures the name of the function in the first frame of a stack that has a location, unless it is anonymous. */
const FIRST_FRAME = /\n\s+at (?:async )?(?:.*<anonymous> \(|(.+) \()?[^()\s]+:\d+:\d+/;

/** An error of the language that a program has logged. */
interface LoggedError {
  readonly at: Micros;
  readonly message: string;
  readonly place: string;
  readonly functionName: string | undefined;
}

/**
 * A fault excuses the server errors around it, whatever their cause. But if the project's own code has logged an error of
 * the language during such a request, that code is faulty, whether or not a fault has led there. It is only
 * a gap after a program has lacked something in the simulation.
 */
export class FaultyCode implements Monitor<ProcessTypes> {
  readonly parts: readonly [Lacks];
  /** One claim for each such response. */
  readonly claims: Claim[] = [];
  private readonly view: WorldView<ProcessTypes>;
  private last: LoggedError | undefined;

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
    this.parts = [new Lacks(view)];
  }

  /** Checks a response that has just arrived. */
  check(sent: Pick<Operation, 'request' | 'requestedAt'>, status: number | undefined): void {
    const { last } = this;
    if (status !== INTERNAL_SERVER_ERROR || last === undefined || last.at < sent.requestedAt) return;
    // An id has no line number, so this name tells the handlers of one file apart.
    const origin = `${last.functionName ?? kindOf(sent.request)} in ${last.place}`;
    const subject = `the server errors from ${origin} (${normalizeMessage(last.message)})`;
    const remedy = "Fix it, or name the error in the program's option tolerate.";
    const [lacks] = this.parts;
    this.claims.push(
      lacks.gapFor(subject, sent.requestedAt) ??
        failure(subject, 'because faulty code has logged this', remedy),
    );
  }

  onNote(node: NodeIndex, observed: unknown): void {
    const note = observed as LogNote | null;
    if (note?.kind !== 'log' || note.level !== 'error') return;
    const text = readableLine(note.text);
    const { message, place } = parseLoggedError(text);
    if (!isEngineError(message) || place === null || place.includes('node_modules')) return;
    if (isTolerated(text, programOf(this.view.state(node))?.invocation.tolerate ?? [])) return;
    this.last = { at: this.view.now, message, place, functionName: FIRST_FRAME.exec(text)?.[1] };
  }
}

/** Checks the responses to the workload with {@link FaultyCode}, if the system has `noServerErrors`. */
export const faultyCodeAudit: Audit = ({ view, claim }) => {
  const faulty = new FaultyCode(view);
  return {
    parts: [faulty],
    ...trackOperations(view, (operation) => () => {
      faulty.check(operation, (Object(operation.response) as HttpResponse).status);
    }),
    onResult({ properties }) {
      if (!properties.some(({ id }) => id === NO_SERVER_ERRORS)) return;
      for (const each of faulty.claims)
        claim(each.severity === 'failure' ? { ...each, property: NO_SERVER_ERRORS } : each);
    },
  };
};
