import type { Subsystem } from '../../sim/index.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { isRoutine } from './chain-steps.ts';
import { describeEvent } from './described-event.ts';
import type { NodeStep } from './run-steps.ts';
import { usesIn } from './subject.ts';
import type { SubsystemStates } from './subsystem-history.ts';
import { effectsOf, isNote } from './trace-fields.ts';

/** The default number of steps in a list that may differ only in numbers. Two show a race or a retry. */
const MAX_REPEATS = 2;

/** What is known about a violation beyond its own fields and the steps of its run. */
export interface Leads {
  /** Whether the passing of time revealed the violation, rather than a step. */
  readonly isOverdue: boolean;
  /** The numbers of the events that the property must see to be violated. */
  readonly witnesses: readonly number[];
  /** The numbers of all events without which the run does not fail, or null if they are not known. */
  readonly needed: readonly number[] | null;
  /** The subsystem that the property reads, or null for the whole system. */
  readonly states: SubsystemStates | null;
  /** Describes how an event changed its node's state, or returns null if there is no visible change. */
  readonly changeOf: (event: number) => string | null;
  /** Whether an event changed its node's role. */
  readonly changesRole: (event: number) => boolean;
}

/** What the steps of a run look like to the violated property. */
export class StepView {
  /** Whether the fields that the property reads are known. Only they then count as a node's state. */
  readonly hasFields: boolean;
  private readonly leads: Leads;
  private readonly vocabulary: Vocabulary;
  private readonly texts = new Map<NodeStep, string>();

  constructor(leads: Leads, vocabulary: Vocabulary) {
    this.leads = leads;
    this.vocabulary = vocabulary;
    this.hasFields = leads.states?.subsystem.state !== undefined;
  }

  /** Whether a step belongs to the subsystem that the property reads. */
  isInScope(step: NodeStep): boolean {
    const { states } = this.leads;
    if (states === null || this.changedFields(step).length > 0) return true;
    return (!this.hasFields || states.latest(step.node) !== undefined) && isStepOf(states.subsystem, step);
  }

  /** Ends a path where it leaves a subsystem with known fields. */
  withinScope(path: readonly NodeStep[]): readonly NodeStep[] {
    const end = this.hasFields ? path.findIndex((step) => !this.isInScope(step)) : -1;
    return end === -1 ? path : path.slice(0, end);
  }

  /** Whether a step is worth a line of a report. The initial start of a node is not. */
  isShown(step: NodeStep): boolean {
    const { input } = step;
    if ((input.e === 'start' && input.t === 0) || !this.isInScope(step)) return false;
    return !isRoutine(input, this.vocabulary) || this.isChange(step);
  }

  /** Whether a step started or stopped its node, or changed its state or a resource. A note counts as a change of state. */
  isChange(step: NodeStep): boolean {
    if (this.hasFields) return this.changedFields(step).length > 0;
    if (this.isNoted(step) || step.input.e === 'start' || usesIn(step, 'changes').length > 0) return true;
    return effectsOf(step.end).some((effect) => 'down' in effect) || this.leads.changeOf(step.end.n) !== null;
  }

  /** Whether an action of a step failed, such as a statement that the server rejected. */
  hasFailed({ events }: NodeStep): boolean {
    return events
      .flatMap(effectsOf)
      .some((effect) => 'did' in effect && this.vocabulary.hasFailed?.(effect['did']) === true);
  }

  /** Whether a step logged a note that is not routine. */
  isNoted({ events }: NodeStep): boolean {
    return events
      .flatMap(effectsOf)
      .some((effect) => isNote(effect) && this.vocabulary.isRoutine?.(effect['note']) !== true);
  }

  /** Returns a list without the later repetitions of steps that differ only in numbers. */
  varied(steps: readonly NodeStep[], maxRepeats = MAX_REPEATS): readonly NodeStep[] {
    const counts = new Map<string, number>();
    return steps.filter((step) => {
      const pattern = `${step.node} ${this.changedFields(step).join() || this.textOf(step).replace(/\d+/g, '#')}`;
      const count = (counts.get(pattern) ?? 0) + 1;
      counts.set(pattern, count);
      return count <= maxRepeats;
    });
  }

  /** Describes all that a step has received, done and changed. */
  textOf(step: NodeStep): string {
    const text =
      this.texts.get(step) ??
      [
        this.leads.changeOf(step.end.n),
        ...step.events.map((event) => describeEvent(event, this.vocabulary).words),
      ].join();
    this.texts.set(step, text);
    return text;
  }

  private changedFields({ events }: NodeStep): readonly string[] {
    return events.flatMap(({ n }) => this.leads.states?.changesIn(n).state.map(({ name }) => name) ?? []);
  }
}

/** Whether a step's message, request or timer belongs to a subsystem, or one of its notes does. */
function isStepOf(subsystem: Subsystem, { input, events }: NodeStep): boolean {
  if (events.flatMap(effectsOf).some((effect) => 'note' in effect && subsystem.includes(effect['note'])))
    return true;
  if (input.e === 'timer') return subsystem.timers.includes(String(input['timer']));
  return input.e === 'start' || subsystem.includes(input['message'] ?? input['body']);
}
