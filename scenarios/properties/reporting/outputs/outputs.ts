import { Checker, familyOf } from '../../checker.ts';
import type { Note, Payload } from '../../cluster.ts';
import { always, declared } from '../../declaration.ts';
import { StepRecorder } from '../../tracking/steps/step-recorder.ts';
import type { Step } from '../../tracking/steps/step.ts';
import { wrongFieldOfEvent } from './events.ts';
import { missingLine, wrongFieldOfLine } from './log-lines.ts';
import type { ControllerStep } from './output-record.ts';
import { OutputRecord } from './output-record.ts';
import { ResponseCheck } from './responses.ts';

const OUTPUTS = declared({ tier: 'guarantee', subject: 'reporting', onlyIfNamed: true }, [
  always(
    'events-are-true',
    'A cluster event has its true source and time, and describes each peer as that peer is configured.',
    ['S0.6'],
  ),
  always(
    'log-lines-are-true',
    'A controller logs each status change and each warning of discovery once, and every line says what has happened in its step. It calls an outcome unknown only if a change is under way or no leader has responded in time.',
    ['S1.4', 'S2.6'],
  ),
  always(
    'responses-are-true',
    'A response belongs to its request, and has the outcome that the leader has sent or logged. The outcome is unknown only after a timeout or a change of leader. An init gets its response at once.',
    ['S0.3', 'S2.7'],
  ),
]);

/**
 * Checks the three promises above: each event, log line and response of a controller is true of the step that has
 * produced it, and no required line is missing. A step that a crash interrupts is exempt.
 */
class Outputs extends Checker {
  private readonly record = this.shared(OutputRecord);
  private readonly responses = new ResponseCheck(this.record);
  readonly steps = this.use(StepRecorder.of(this.view, (step) => this.check(step)));

  private check(any: Step): void {
    if (any.was === undefined || any.is === undefined) return;
    const step = any as ControllerStep;
    const { notes, responses, was, is } = step;
    if (step.request >= 0 || step.cause === 'forward-response') this.responses.onInput(step);
    for (const { id, body } of responses)
      this.judge('responses-are-true', step, body, this.responses.wrongField(step, id, body));
    for (const { kind, message } of step.sent)
      if (kind === 'forward-response')
        this.judge('responses-are-true', step, message, this.responses.wrongAtLeader(step, message.response));
    if (step.cause === 'init' && responses.length === 0)
      this.fail('responses-are-true', step, 'does not respond to an init', 'no response');
    for (const note of notes) {
      if (note.kind === 'cluster-event')
        this.judge('events-are-true', step, note.event, wrongFieldOfEvent(note.event, step, this.record));
      else this.judge('log-lines-are-true', step, note, wrongFieldOfLine(note, step, this.record));
    }
    const missing =
      was === is && step.cause !== 'founding-chosen' && step.cause !== 'lookup-answer'
        ? null
        : missingLine(step);
    if (missing !== null) this.fail('log-lines-are-true', step, `does not log '${missing}'`, 'no such line');
  }

  private judge(property: string, step: Step, output: Output, wrong: string | null): void {
    this.report.exercise(property);
    if (wrong === null) return;
    const name = 'eventType' in output ? output.eventType : output.kind;
    this.fail(property, step, `reports '${name}' with a wrong ${wrong}`, JSON.stringify(output));
  }

  private fail(property: string, { node, event }: Step, what: string, seen: string): void {
    this.blame(property, node, what, { expected: 'what has happened', seen, evidence: [event] });
  }
}

type Output = Note | Payload | { readonly eventType: string };

/** The properties that compare a controller's events, log lines and responses with what has happened. */
export const outputs = familyOf('outputs', OUTPUTS, Outputs);
