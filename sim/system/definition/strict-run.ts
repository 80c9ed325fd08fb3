import { ImpureProcessError } from '../../primitives/process/impure-process-error.ts';
import type {
  Input,
  NamedOutbox,
  NamedProcess,
  NodeIndex,
  Process,
  ProcessTypes,
} from '../../primitives/process/process.ts';
import { DeepFreeze, isFrozenWrite } from '../../primitives/values/deep-freeze.ts';
import { kindOfPayload } from '../../primitives/values/payloads.ts';
import type { RunSpec } from '../../world/spec/run-spec.ts';
import { withProcesses } from '../../world/spec/system.ts';
import { isSettling } from '../../world/spec/settling-process.ts';
import type { Duration } from '../../primitives/clock/duration.ts';

/** A call of a nondeterministic function by a pure process. */
export interface ImpureCall {
  /** The function's name in source code, such as `Math.random`. */
  readonly name: string;
  /** A sentence that explains what to do instead. */
  readonly remedy: string;
  /** An error that carries the stack trace of the call. */
  readonly at: Error;
}

/** Executes one step of a process, and reports the calls of clocks and random numbers in it. */
export type StepObserver = <S>(step: () => S, called: (call: ImpureCall) => void) => S;

/**
 * Returns the same run with purity checks on its processes. Every value that a process receives, returns,
 * saves or sends is frozen, because a mutation would reach the disk without a save, or other nodes without a
 * message. `observe` wraps each step.
 *
 * The run throws an {@link ImpureProcessError} if a process mutates a value or makes an impure call.
 */
export function strictly<T extends ProcessTypes>(
  spec: RunSpec<T>,
  observe: StepObserver = (step) => step(),
): RunSpec<T> {
  return withChecks(spec, strictProcess, observe);
}

/**
 * Returns the same run with the one purity check that every run can afford: what a process saves, sends, notes or
 * responds with is frozen. A mutation of those values would hide a lost write or a lost message, however rare its path is.
 */
export function withFrozenEffects<T extends ProcessTypes>(spec: RunSpec<T>): RunSpec<T> {
  return withChecks(spec, freezingProcess, (step) => step());
}

function withChecks<T extends ProcessTypes>(
  spec: RunSpec<T>,
  checked: typeof strictProcess,
  observe: StepObserver,
): RunSpec<T> {
  const { system } = spec;
  const names = system.nodes.map(({ name }) => name);
  const freeze = new DeepFreeze();
  const nodes = system.nodes.map((node) => {
    // An ordinary program is not a pure function, and may mutate its own values.
    if (isSettling(node.process)) return node;
    return withProcesses(node, (process) => checked(process, { node: node.name, names, freeze, observe }));
  });
  return { ...spec, system: { ...system, nodes } };
}

/** The mean cost of comparing typed arrays in a step. A larger state is compared less often, which keeps a run linear. */
const COMPARED_PER_STEP = 64;

interface PurityContext {
  /** The name of the process's node. */
  readonly node: string;
  /** The names of all nodes, by index. */
  readonly names: readonly string[];
  readonly freeze: DeepFreeze;
  readonly observe: StepObserver;
}

function strictProcess<T extends ProcessTypes>(
  process: Process<T>,
  { node, names, freeze, observe }: PurityContext,
): NamedProcess<T> {
  const frozen = <V>(value: V): V => freeze.of(value, node);
  let stepsToSkip = 0;
  /** Throws if a typed array in the values has changed. Returns the cost of the comparison. */
  const checkBytes = (values: object, when: () => string): number => {
    const { changedFrom, cost } = freeze.compareBytes(values);
    if (changedFrom !== null) throw changedBytesError(changedFrom, `${node} ${when()}`);
    return cost;
  };
  /** Runs a step with the purity checks. `when` describes the event for error messages. */
  const runChecked = (
    when: () => string,
    [before, input]: readonly unknown[],
    step: () => T['State'],
  ): T['State'] => {
    const found: { call: ImpureCall | null } = { call: null };
    try {
      const state = observe(step, (call) => {
        found.call ??= call;
      });
      // No later step sees this input, so it is always compared.
      checkBytes([input], when);
      if ((stepsToSkip -= 1) < 0)
        stepsToSkip = Math.floor(checkBytes([before, state], when) / COMPARED_PER_STEP);
      if (found.call === null) return frozen(state);
    } catch (error) {
      if (isFrozenWrite(error)) throw mutationError(node, when(), error);
      if (found.call === null) throw error;
    }
    throw impureCallError(node, when(), found.call);
  };
  return {
    timers: process.timers,
    start: (self, disk, incarnation, now, out) =>
      runChecked(
        () => 'starts',
        [undefined, disk],
        () => process.start(self, frozen(disk), incarnation, now, new FreezingOutbox(out, frozen)),
      ),
    step: (state, input, now, out) =>
      runChecked(
        () => describeInput(input, process.timers, names),
        [state, input],
        () => process.step(state, frozen(input), now, new FreezingOutbox(out, frozen)),
      ),
  };
}

function freezingProcess<T extends ProcessTypes>(
  process: Process<T>,
  { node, names, freeze }: PurityContext,
): NamedProcess<T> {
  const frozen = <V>(value: V): V => freeze.of(value, node);
  return {
    timers: process.timers,
    start(self, disk, incarnation, now, out) {
      const { changedFrom } = freeze.compareBytes([disk]);
      if (changedFrom !== null) throw changedBytesError(changedFrom, `${node} starts`);
      try {
        return process.start(self, disk, incarnation, now, new FreezingOutbox(out, frozen));
      } catch (error) {
        throw isFrozenWrite(error) ? mutationError(node, 'starts', error) : error;
      }
    },
    step(state, input, now, out) {
      try {
        return process.step(state, input, now, new FreezingOutbox(out, frozen));
      } catch (error) {
        if (!isFrozenWrite(error)) throw error;
        throw mutationError(node, describeInput(input, process.timers, names), error);
      }
    },
  };
}

function mutationError(node: string, event: string, error: TypeError): ImpureProcessError {
  const message = `${node} changes a value in place when it ${event} (${error.message}): states, messages and saved data are immutable; create a new value, such as { ...state, count: state.count + 1 }`;
  return new ImpureProcessError('change', message, error);
}

/** The node that sees the change need not have made it, because a message shares its bytes with the sender. */
function changedBytesError(owner: string, event: string): ImpureProcessError {
  const message = `A typed array from ${owner} was changed in place, by that node or by a receiver, no later than when ${event}: states, messages and saved data are immutable; change a copy, such as bytes.slice()`;
  return new ImpureProcessError('change', message, new TypeError(message));
}

function impureCallError(node: string, event: string, { name, remedy, at }: ImpureCall): ImpureProcessError {
  const message = `${node} calls ${name} when it ${event}: only the seed may determine what a run does. ${remedy}`;
  return new ImpureProcessError('call', message, at);
}

/** Describes an input event for an error message, such as `receives ping from a`. */
function describeInput<T extends ProcessTypes>(
  input: Input<T>,
  timers: readonly string[],
  names: readonly string[],
): string {
  switch (input.kind) {
    case 'receive':
      return `receives ${kindOfPayload(input.message)} from ${names[input.from]}`;
    case 'timer':
      return `handles its timer ${timers[input.timer]}`;
    case 'request':
      return `receives request ${kindOfPayload(input.body)}`;
  }
}

/** An outbox that freezes every value that a process sends, saves or notes. */
class FreezingOutbox<T extends ProcessTypes> implements NamedOutbox<T> {
  private readonly out: NamedOutbox<T>;
  private readonly freeze: <V>(value: V) => V;

  constructor(out: NamedOutbox<T>, freeze: <V>(value: V) => V) {
    this.out = out;
    this.freeze = freeze;
  }

  send(to: NodeIndex, message: T['Message']): void {
    this.out.send(to, this.freeze(message));
  }

  save(durable: T['Durable']): void {
    this.out.save(this.freeze(durable));
  }

  setTimer(timer: number | string, min: number | Duration, max: number | Duration): void {
    this.out.setTimer(timer, min, max);
  }

  clearTimer(timer: number | string): void {
    this.out.clearTimer(timer);
  }

  respond(request: number, body: T['Response']): void {
    this.out.respond(request, this.freeze(body));
  }

  note(observation: T['Note']): void {
    this.out.note(this.freeze(observation));
  }

  halt(reason: string): void {
    this.out.halt(reason);
  }
}
