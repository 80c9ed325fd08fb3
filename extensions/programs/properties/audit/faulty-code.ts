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
import { trackOperations } from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';

const INTERNAL_SERVER_ERROR = 500;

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
  private last: { readonly at: Micros; readonly message: string; readonly place: string } | undefined;

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
    this.parts = [new Lacks(view)];
  }

  /** Checks a response that has just arrived. */
  check(sent: Pick<Operation, 'requestedAt'>, status: number | undefined): void {
    const { last } = this;
    if (status !== INTERNAL_SERVER_ERROR || last === undefined || last.at < sent.requestedAt) return;
    const subject = `the server errors from ${last.place} (${normalizeMessage(last.message)})`;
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
    this.last = { at: this.view.now, message, place };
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
