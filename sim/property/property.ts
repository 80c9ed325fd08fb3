import type { Micros } from '../clock/micros.ts';
import type { ArmableFault, Fault } from '../plan/fault-plan.ts';
import type { Disk, Input, NodeIndex, ProcessTypes } from '../process/process.ts';
import type { WorldView } from '../world/world-view.ts';
import type { HeadlineRole } from './headline.ts';
import type { Measure } from './measure.ts';

/**
 * - `always`: holds after every event.
 * - `eventually`: comes true within a bound of its trigger.
 * - `sometimes`: is seen at least once in a campaign.
 */
export type PropertyKind = 'always' | 'eventually' | 'sometimes';

/** What a property says, apart from how it is checked. */
export interface PropertyInfo {
  /** Kebab-case, unique among the properties of a scenario. */
  readonly id: string;
  /** One sentence that is true of a correct system. */
  readonly sentence: string;
  /** The requirement ids that it stands for. */
  readonly requirements: readonly string[];
  readonly kind: PropertyKind;
  /** What it promises of measures: by name, the greatest value, in the measure's unit. Absent: nothing. */
  readonly bounds?: Readonly<Record<string, number>>;
  /** Descriptions of measures that it records, by name, for the HTML report of a campaign. */
  readonly measureDescriptions?: Readonly<Record<string, string>>;
  /** Its part in one of the system's headlines, set by `defineSystem`. Absent: it has none. */
  readonly headline?: HeadlineRole;
}

/**
 * Checks one or several properties that share their bookkeeping. Every hook is optional and is called after its event;
 * hooks read and never change the system. States are *released* states: those after steps whose saves are durable.
 */
export interface Monitor<T extends ProcessTypes> {
  /**
   * Monitors that it builds on: their hooks are called, too, before its own; once, though several have them in common. Only
   * {@link Monitor.onWake} is not.
   */
  readonly parts?: readonly Monitor<T>[];
  /**
   * The parts of a state (see {@link System.stateParts}) that {@link Monitor.onStep} is about: it is called for the
   * steps that change one of them, and for those that start a node; absent: for every step.
   */
  readonly stepsOf?: readonly string[];
  /** The node took a step that is now released. `before` is undefined for the step that started it. */
  onStep?(node: NodeIndex, before: T['State'] | undefined, after: T['State'], input: Input<T> | null): void;
  /** The node begins a save; until it is durable nothing leaves the node and it takes no input. */
  onSaving?(node: NodeIndex, image: T['Durable']): void;
  /** The durable image was replaced. */
  onDurable?(node: NodeIndex, before: T['Durable'] | undefined, after: T['Durable']): void;
  /** The kinds of payload (see {@link System.messageKinds}) that {@link Monitor.onSend} is called for; absent: all. */
  readonly sendsOf?: readonly string[];
  /** The node's message has left it (it may still be lost). This includes a client's request to a member. */
  onSend?(from: NodeIndex, to: NodeIndex, payload: T['Message'] | T['Request'] | T['Response']): void;
  /** The network has lost the message just sent, by chance. */
  onLost?(from: NodeIndex, to: NodeIndex): void;
  /** The kinds of payload that {@link Monitor.onDeliver} is called for; absent: all. */
  readonly deliversOf?: readonly string[];
  /** A message is handed to a running node's process (just before the step). */
  onDeliver?(from: NodeIndex, to: NodeIndex, payload: T['Message'] | T['Response'], sentAt: Micros): void;
  /** A request is handed to a node's process (just before the step). `origin` is the client's node, or -1 for the plan, whose requests are sent at the moment they arrive. */
  onRequest?(node: NodeIndex, id: number, body: T['Request'], origin: NodeIndex, sentAt: Micros): void;
  /** The node's response to a request has left it. */
  onRespond?(node: NodeIndex, id: number, body: T['Response'], origin: NodeIndex): void;
  onNote?(node: NodeIndex, note: T['Note']): void;
  /** The node sets a timer, to fire after at least `min` and at most `max` by its own clock. */
  onTimerSet?(node: NodeIndex, timer: number, min: Micros, max: Micros): void;
  onTimerClear?(node: NodeIndex, timer: number): void;
  /** A timer fires (just before the step). */
  onTimer?(node: NodeIndex, timer: number): void;
  /** The node starts, and finds this on its disk. */
  onStart?(node: NodeIndex, disk: Disk<T>): void;
  /** The node went down; `reason` is null for a crash by the plan. */
  onStop?(node: NodeIndex, reason: string | null): void;
  /** A fault of the plan struck, with its targets resolved, or ended. */
  onFault?(fault: Fault, ended: boolean): void;
  /** A fault waits from now on for what its node does; {@link Monitor.onFault} is called when it strikes. */
  onArmed?(fault: ArmableFault, planned: Fault): void;
  /** A fault of the plan, as planned, finds no node, or changes nothing. */
  onFaultSkipped?(planned: Fault): void;
  /** The condition of a link, a clock or a node has changed. */
  onConditions?(): void;
  /** A time asked for with {@link Reporter.wakeAt} has come. */
  onWake?(): void;
  /** The run is over without a violation: last chance to check. */
  onEnd?(): void;
}

/** What a monitor reports to the run. */
export interface Reporter {
  /** The antecedent of the property was true, so that it was really tested: `times` times (once, if absent). */
  exercise(property: string, times?: number): void;
  /** The counter behind {@link Reporter.exercise}; ask for it with {@link counterOf}. */
  readonly counter?: (property: string) => Counter;
  /** The property is violated. The run ends after the present event. The first violation counts. */
  violate(property: string, violation: ViolationDetail): void;
  /** Adds one observation, to be summarised at the end as `{ n, min, p50, p99, max, mean }`. */
  measure(name: string, value: number): void;
  /** Adds `n` observations of which `right` were right, summarised at the end as `{ n, right, share }`. */
  share(name: string, right: number, n: number): void;
  /** Asks for {@link Monitor.onWake} at that true time (now, if it is past). Several requests are all honoured. */
  wakeAt(at: Micros): void;
}

/** Counts how often one property is exercised. */
export interface Counter {
  add(): void;
}

/** For checks that run at nearly every event: finding a property by its id each time can take a tenth of a run. */
export function counterOf(report: Reporter, property: string): Counter {
  return (
    report.counter?.(property) ?? {
      add: () => {
        report.exercise(property);
      },
    }
  );
}

/** Makes a monitor that checks nothing, and collects data of a run for its report. */
export type Watch<T extends ProcessTypes> = (
  view: WorldView<T>,
  report: Pick<Reporter, 'wakeAt'>,
) => Monitor<T>;

/** What was wrong. */
export interface ViolationDetail {
  /** The node concerned, if there is one. */
  readonly node: NodeIndex | null;
  /** Other nodes concerned, for the report. */
  readonly others?: readonly NodeIndex[];
  /** One sentence. */
  readonly message: string;
  readonly expected: string;
  readonly seen: string;
  /**
   * What led to it, in words, where one message stands for several causes: shrinking keeps only runs with the same one. Numbers
   * in it do not count, nor does it matter which node of a kind it names.
   */
  readonly cause?: string;
  /** For a property that supports several others: the id of the one at stake here, whose headline the violation fails. */
  readonly protects?: string;
  /** What to change where the system was set up in such a way that this could not but happen. Absent: it was not. */
  readonly remedy?: string;
  /** The message without names and values of this run, by which failures are counted as one. Absent: the message itself. */
  readonly pattern?: string;
  /** Numbers of earlier events that show it, for the report. */
  readonly evidence?: readonly number[];
  /** What takes time to find out: only asked for where the violation counts. Absent: there is no more. */
  readonly more?: () => Pick<ViolationDetail, 'remedy' | 'pattern' | 'evidence'>;
  /**
   * The parts of a node's state that it follows from, as paths. Only asked for where the violation is explained, and while the
   * violation is reported. Absent: they are not known.
   */
  readonly partsOf?: (node: NodeIndex) => readonly (readonly string[])[];
}

/** A family of properties with the monitor that checks them. */
export interface PropertyFamily<T extends ProcessTypes> {
  readonly name: string;
  readonly properties: readonly PropertyInfo[];
  /**
   * Creates the monitor for one run. `selected` says which of the family's properties are to be checked; a monitor may
   * check more, the reporter ignores what was not selected.
   */
  monitor(view: WorldView<T>, report: Reporter, selected: ReadonlySet<string>): Monitor<T>;
}

export type { Measure };
