import { phaseOf } from '../../faults/descriptor/fault-key.ts';
import { FAULTS, descriptorOf, fieldsOf, isFaultKey } from '../../faults/fault-table.ts';
import { propertiesOf, valuesOf } from '../../faults/field-values.ts';
import type { FieldValue } from '../../faults/field-values.ts';
import { MISPLACED_PHASE } from '../../faults/kinds/program-faults.ts';
import type { AwaitedState } from '../../primitives/plan/awaited-state.ts';
import { SESSION_PHASES } from '../../primitives/plan/fault-plan.ts';
import type { Fault, LinkRef, MicrosRange, NodeRef, FaultTrigger } from '../../primitives/plan/fault-plan.ts';
import { DISK_MODELS } from '../../primitives/process/disk-model.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { validateAccept } from '../../checks/property/accepted-failure.ts';
import type { RunSpec } from './run-spec.ts';
import { isSettling } from './settling-process.ts';

/** Thrown by `run` for an invalid {@link RunSpec}. */
export class SpecError extends Error {
  /** Path of the invalid value, such as `plan.faults[3].fault.node`. */
  readonly path: string;

  constructor(path: string, problem: string) {
    super(`${path}: ${problem}`);
    this.name = 'SpecError';
    this.path = path;
  }
}

/** The maximum absolute drift, in parts per million. A clock beyond it is broken and not drifting. */
const MAX_PPM = 100_000;

/**
 * Validates a run's spec.
 *
 * @throws {SpecError} for the first invalid value
 */
export function checkSpec<T extends ProcessTypes>(spec: RunSpec<T>): void {
  const { system, profile, span, plan } = spec;
  const acceptError = validateAccept(spec.accept ?? []);
  if (acceptError !== null) throw new SpecError('spec', acceptError);
  const names = new Set<string>();
  system.nodes.forEach(({ name }, at) => {
    if (names.has(name)) throw new SpecError(`system.nodes[${at}].name`, `two nodes are named "${name}"`);
    if (name === '' || name === 'all' || name.startsWith('@')) {
      throw new SpecError(`system.nodes[${at}].name`, `"${name}" cannot be the name of a node`);
    }
    names.add(name);
  });
  if (names.size === 0) throw new SpecError('system.nodes', 'there must be at least one node');
  const { network } = profile;
  checkRange('profile.network.latency', network.latency);
  if (network.clientLatency !== undefined) checkRange('profile.network.clientLatency', network.clientLatency);
  network.distances?.forEach(({ between, latency }, at) => {
    checkRange(`profile.network.distances[${at}].latency`, latency);
    const unknown = between.find((region) => !Object.hasOwn(network.regions ?? {}, region));
    if (unknown !== undefined)
      throw new SpecError(`profile.network.distances[${at}].between`, `there is no region "${unknown}"`);
  });
  checkRate('profile.network.loss', network.loss);
  checkRate('profile.network.duplicate', network.duplicate);
  if (network.bandwidth !== undefined && !(network.bandwidth > 0)) {
    throw new SpecError('profile.network.bandwidth', 'must be above 0 bytes a second');
  }
  if (network.bandwidth !== undefined && system.sizeOf === undefined) {
    throw new SpecError(
      'profile.network.bandwidth',
      'needs a system that reports the size of its messages (sizeOf)',
    );
  }
  checkRange('profile.disk.latency', profile.disk.latency);
  checkPpm('profile.clocks.driftPpm', profile.clocks.driftPpm);
  if (profile.clocks.driftPpm < 0) throw new SpecError('profile.clocks.driftPpm', 'must not be negative');
  if (profile.statementLatency !== undefined)
    checkRange('profile.statementLatency', profile.statementLatency);
  if (profile.handlerLatency !== undefined) checkRange('profile.handlerLatency', profile.handlerLatency);
  if (profile.ackDelay !== undefined) checkInteger('profile.ackDelay', profile.ackDelay, 0);
  if (profile.maxOpenCalls !== undefined) checkInteger('profile.maxOpenCalls', profile.maxOpenCalls, 1);
  if (profile.diskModel !== undefined && !DISK_MODELS.includes(profile.diskModel))
    throw new SpecError('profile.diskModel', `must be one of ${DISK_MODELS.join(', ')}`);
  checkInteger('span.chaos', span.chaos, 0);
  checkInteger('span.recovery', span.recovery, 0);
  checkInteger('span', span.chaos + span.recovery, 0);
  if (span.maxRecovery !== undefined) checkInteger('span.maxRecovery', span.maxRecovery, 0);
  if (span.maxClockJump !== undefined) checkInteger('span.maxClockJump', span.maxClockJump, 0);
  if (span.stall !== undefined) {
    checkInteger('span.stall', span.stall, 1);
    if (system.progress === undefined)
      throw new SpecError('span.stall', 'needs a system that reports its progress');
  }
  if (span.eventsPerSecond !== undefined) checkInteger('span.eventsPerSecond', span.eventsPerSecond, 1);
  if (spec.order !== undefined && system.nodes.some(({ process }) => isSettling(process)))
    throw new SpecError('order', 'is for pure processes, and this system has programs');
  const known: KnownNames = { names, messageKinds: system.messageKinds };
  const states = [...(system.states?.keys() ?? []), ...system.messageKinds];
  plan.faults.forEach(({ at, after, fault }, position) => {
    checkAwaited(`plan.faults[${position}].after`, after, states);
    checkInteger(`plan.faults[${position}].at`, at, 0);
    checkFault(`plan.faults[${position}].fault`, fault, known);
  });
  plan.requests.forEach(({ at, after }, position) => {
    checkAwaited(`plan.requests[${position}].after`, after, states);
    checkInteger(`plan.requests[${position}].at`, at, 0);
  });
}

function checkAwaited(path: string, after: AwaitedState | undefined, states: readonly string[]): void {
  if (after === undefined) return;
  if (typeof after !== 'object' || after === null)
    throw new SpecError(path, 'must be { state, delay, within }');
  if (!states.includes(after.state))
    throw new SpecError(`${path}.state`, unknownNameMessage('state', after.state, [...new Set(states)]));
  if (after.delay !== undefined) checkInteger(`${path}.delay`, after.delay, 1);
  if (after.within !== undefined) checkInteger(`${path}.within`, after.within, 1);
}

interface KnownNames {
  readonly names: ReadonlySet<string>;
  readonly messageKinds: readonly string[];
}

/**
 * Validates a fault.
 *
 * @throws {SpecError} if it is invalid
 */
export function checkFault(path: string, fault: Fault, known: KnownNames): void {
  // A plan may come from a file, so its type cannot be trusted.
  if (typeof fault !== 'object' || fault === null) throw new SpecError(path, 'must be a fault');
  if (!isFaultKey(fault.kind) || FAULTS[fault.kind].kind !== fault.kind)
    throw new SpecError(path, `unknown fault ${JSON.stringify(fault)}`);
  // These come first, because some of them decide which descriptor applies.
  for (const [name, field] of fieldsOf(fault.kind))
    if ('values' in field) checkChoice(`${path}.${name}`, propertiesOf(fault)[name], field.values);
  for (const field of valuesOf(fault)) checkField(`${path}.${field.name}`, field, known);
  const descriptor = descriptorOf(fault);
  const when = 'when' in fault ? fault.when : undefined;
  if (when !== undefined && (when.on === 'clock') !== (fault.kind === 'pause'))
    throw new SpecError(`${path}.when.on`, "must be 'clock' for a pause, and only for a pause");
  if (when?.on === 'clock') checkInteger(`${path}.when.n`, when.n, 1);
  const hasMisplacedPhase = phaseOf(fault) !== undefined && descriptor.fields['when']?.type !== 'phase';
  const problem = descriptor.check?.(fault) ?? (hasMisplacedPhase ? MISPLACED_PHASE : null);
  if (problem !== null) throw new SpecError(`${path}.${problem[0]}`, problem[1]);
}

function checkField(path: string, { type, value }: FieldValue, known: KnownNames): void {
  switch (type) {
    case 'node':
      return checkNode(path, value, known);
    case 'link':
      return checkLink(path, value, known);
    case 'target':
      return checkTarget(path, value, known);
    case 'targetOrAll':
      return value === 'all' ? undefined : checkTarget(path, value, known);
    case 'groups':
      return checkGroups(path, value, known);
    case 'duration':
    case 'period':
      return checkInteger(path, value, 1);
    case 'latency':
      return checkRange(path, value);
    case 'share':
      return checkRate(path, value);
    case 'ppm':
      return checkPpm(path, value);
    case 'trigger':
      return checkTrigger(path, value, known);
    case 'flag':
  }
}

function checkGroups(path: string, value: readonly (readonly NodeRef[])[], known: KnownNames): void {
  checkList(path, value);
  value.forEach((group, g) => {
    checkList(`${path}[${g}]`, group);
    group.forEach((ref, i) => {
      checkNode(`${path}[${g}][${i}]`, ref, known);
    });
  });
}

function checkTrigger(path: string, when: FaultTrigger, known: KnownNames): void {
  const phase = when.on === 'send' ? when.phase : undefined;
  if (phase !== undefined && !SESSION_PHASES.includes(phase))
    throw new SpecError(`${path}.phase`, unknownNameMessage('phase', phase, SESSION_PHASES));
  checkInteger(`${path}.n`, when.n, 1);
  const message = when.on === 'send' ? when.message : undefined;
  if (message !== undefined && !known.messageKinds.includes(message)) {
    throw new SpecError(
      `${path}.message`,
      unknownNameMessage('kind of message', message, known.messageKinds),
    );
  }
}

function checkTarget(path: string, ref: NodeRef | LinkRef, known: KnownNames): void {
  if (typeof ref === 'string') checkNode(path, ref, known);
  else checkLink(path, ref, known);
}

function checkList(path: string, value: unknown): void {
  if (!Array.isArray(value)) throw new SpecError(path, 'must be a list');
}

function checkLink(path: string, ref: LinkRef, known: KnownNames): void {
  if (typeof ref !== 'object' || ref === null) throw new SpecError(path, 'must be a node or a link');
  checkNode(`${path}.from`, ref.from, known);
  checkNode(`${path}.to`, ref.to, known);
}

function checkNode(path: string, ref: NodeRef, known: KnownNames): void {
  if (typeof ref !== 'string') throw new SpecError(path, 'must be the name of a node');
  if (!ref.startsWith('@') && !known.names.has(ref)) {
    throw new SpecError(path, unknownNameMessage('node', ref, [...known.names]));
  }
}

function unknownNameMessage(what: string, found: string, known: readonly string[]): string {
  return `there is no ${what} "${found}"; available: ${known.filter(Boolean).join(', ')}`;
}

function checkRange(path: string, value: MicrosRange): void {
  checkList(path, value);
  const [min, max] = value;
  checkInteger(path, min, 0);
  checkInteger(path, max, 0);
  if (min > max) throw new SpecError(path, `[${min}, ${max}] has min above max`);
}

function checkInteger(path: string, value: number, min: number): void {
  if (!Number.isSafeInteger(value) || value < min) {
    throw new SpecError(path, `must be a whole number of at least ${min}, found ${value}`);
  }
}

function checkRate(path: string, value: number): void {
  if (!(value >= 0 && value <= 1))
    throw new SpecError(path, `must be a fraction from 0 to 1, found ${value}`);
}

function checkChoice(path: string, value: unknown, values: readonly unknown[]): void {
  if (value === undefined || values.includes(value)) return;
  const allowed = values.map((each) => JSON.stringify(each)).join(', ');
  throw new SpecError(path, `must be ${allowed} or absent, found ${JSON.stringify(value)}`);
}

function checkPpm(path: string, value: number): void {
  if (!Number.isSafeInteger(value) || Math.abs(value) > MAX_PPM) {
    throw new SpecError(path, `must be a whole number within ±${MAX_PPM} parts per million, found ${value}`);
  }
}
