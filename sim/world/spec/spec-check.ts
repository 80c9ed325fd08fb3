import { phaseOf } from '../../faults/descriptor/fault-key.ts';
import { FAULTS, descriptorOf, fieldsOf, isFaultKey } from '../../faults/fault-table.ts';
import { propertiesOf, valuesOf } from '../../faults/field-values.ts';
import type { FieldValue } from '../../faults/field-values.ts';
import { MISPLACED_PHASE } from '../../faults/kinds/program-faults.ts';
import { SESSION_PHASES } from '../../plan/fault-plan.ts';
import type { Fault, LinkRef, MicrosRange, NodeRef, StrikePoint } from '../../plan/fault-plan.ts';
import type { ProcessTypes } from '../../process/process.ts';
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

/** Clocks that are further off than this are broken, not drifting. */
const PPM_MAX = 100_000;

/** Throws a {@link SpecError} at the first thing in a spec that cannot be meant. */
export function checkSpec<T extends ProcessTypes>(spec: RunSpec<T>): void {
  const { system, profile, span, plan } = spec;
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
  range('profile.network.latency', network.latency);
  if (network.clientLatency !== undefined) range('profile.network.clientLatency', network.clientLatency);
  rate('profile.network.loss', network.loss);
  rate('profile.network.duplicate', network.duplicate);
  if (network.bandwidth !== undefined && !(network.bandwidth > 0)) {
    throw new SpecError('profile.network.bandwidth', 'must be above 0 bytes a second');
  }
  if (network.bandwidth !== undefined && system.sizeOf === undefined) {
    throw new SpecError(
      'profile.network.bandwidth',
      'needs a system that reports the size of its messages (sizeOf)',
    );
  }
  range('profile.disk.latency', profile.disk.latency);
  ppm('profile.clocks.driftPpm', profile.clocks.driftPpm);
  if (profile.clocks.driftPpm < 0) throw new SpecError('profile.clocks.driftPpm', 'must not be negative');
  duration('span.chaos', span.chaos, 0);
  duration('span.recovery', span.recovery, 0);
  duration('span', span.chaos + span.recovery, 0);
  if (span.stall !== undefined) {
    duration('span.stall', span.stall, 1);
    if (system.progress === undefined)
      throw new SpecError('span.stall', 'needs a system that reports its progress');
  }
  if (span.eventsPerSecond !== undefined) duration('span.eventsPerSecond', span.eventsPerSecond, 1);
  if (spec.order !== undefined && system.nodes.some(({ process }) => isSettling(process)))
    throw new SpecError('order', 'is for pure processes, and this system has programs');
  const known: Known = { names, messageKinds: system.messageKinds };
  plan.faults.forEach(({ at, fault }, position) => {
    duration(`plan.faults[${position}].at`, at, 0);
    checkFault(`plan.faults[${position}].fault`, fault, known);
  });
  plan.requests.forEach(({ at }, position) => {
    duration(`plan.requests[${position}].at`, at, 0);
  });
}

interface Known {
  readonly names: ReadonlySet<string>;
  readonly messageKinds: readonly string[];
}

/** Throws a {@link SpecError} if a fault cannot be meant. */
export function checkFault(path: string, fault: Fault, known: Known): void {
  // A plan may come from a file, where anything can stand.
  if (typeof fault !== 'object' || fault === null) throw new SpecError(path, 'must be a fault');
  if (!isFaultKey(fault.kind) || FAULTS[fault.kind].kind !== fault.kind)
    throw new SpecError(path, `unknown fault ${JSON.stringify(fault)}`);
  // These come first, because some of them decide which descriptor applies.
  for (const [name, field] of fieldsOf(fault.kind))
    if ('values' in field) choice(`${path}.${name}`, propertiesOf(fault)[name], field.values);
  for (const field of valuesOf(fault)) checkField(`${path}.${field.name}`, field, known);
  const descriptor = descriptorOf(fault);
  const hasMisplacedPhase = phaseOf(fault) !== undefined && descriptor.fields['when']?.type !== 'phase';
  const problem = descriptor.check?.(fault) ?? (hasMisplacedPhase ? MISPLACED_PHASE : null);
  if (problem !== null) throw new SpecError(`${path}.${problem[0]}`, problem[1]);
}

function checkField(path: string, { type, value }: FieldValue, known: Known): void {
  switch (type) {
    case 'node':
      return node(path, value, known);
    case 'link':
      return link(path, value, known);
    case 'target':
      return target(path, value, known);
    case 'targetOrAll':
      return value === 'all' ? undefined : target(path, value, known);
    case 'groups':
      return groups(path, value, known);
    case 'duration':
    case 'period':
      return duration(path, value, 1);
    case 'latency':
      return range(path, value);
    case 'share':
      return rate(path, value);
    case 'ppm':
      return ppm(path, value);
    case 'trigger':
      return trigger(path, value, known);
    case 'flag':
  }
}

function groups(path: string, value: readonly (readonly NodeRef[])[], known: Known): void {
  list(path, value);
  value.forEach((group, g) => {
    list(`${path}[${g}]`, group);
    group.forEach((ref, i) => {
      node(`${path}[${g}][${i}]`, ref, known);
    });
  });
}

function trigger(path: string, when: StrikePoint, known: Known): void {
  const phase = when.on === 'send' ? when.phase : undefined;
  if (phase !== undefined && !SESSION_PHASES.includes(phase))
    throw new SpecError(`${path}.phase`, unknown('phase', phase, SESSION_PHASES));
  duration(`${path}.n`, when.n, 1);
  const message = when.on === 'send' ? when.message : undefined;
  if (message !== undefined && !known.messageKinds.includes(message)) {
    throw new SpecError(`${path}.message`, unknown('kind of message', message, known.messageKinds));
  }
}

function target(path: string, ref: NodeRef | LinkRef, known: Known): void {
  if (typeof ref === 'string') node(path, ref, known);
  else link(path, ref, known);
}

function list(path: string, value: unknown): void {
  if (!Array.isArray(value)) throw new SpecError(path, 'must be a list');
}

function link(path: string, ref: LinkRef, known: Known): void {
  if (typeof ref !== 'object' || ref === null) throw new SpecError(path, 'must be a node or a link');
  node(`${path}.from`, ref.from, known);
  node(`${path}.to`, ref.to, known);
}

function node(path: string, ref: NodeRef, known: Known): void {
  if (typeof ref !== 'string') throw new SpecError(path, 'must be the name of a node');
  if (!ref.startsWith('@') && !known.names.has(ref)) {
    throw new SpecError(path, unknown('node', ref, [...known.names]));
  }
}

function unknown(what: string, found: string, known: readonly string[]): string {
  return `there is no ${what} "${found}"; available: ${known.join(', ')}`;
}

function range(path: string, value: MicrosRange): void {
  list(path, value);
  const [min, max] = value;
  duration(path, min, 0);
  duration(path, max, 0);
  if (min > max) throw new SpecError(path, `[${min}, ${max}] has min above max`);
}

function duration(path: string, value: number, least: number): void {
  if (!Number.isSafeInteger(value) || value < least) {
    throw new SpecError(path, `must be a whole number of at least ${least}, found ${value}`);
  }
}

function rate(path: string, value: number): void {
  if (!(value >= 0 && value <= 1))
    throw new SpecError(path, `must be a fraction from 0 to 1, found ${value}`);
}

function choice(path: string, value: unknown, values: readonly unknown[]): void {
  if (value === undefined || values.includes(value)) return;
  const words = values.map((each) => JSON.stringify(each)).join(', ');
  throw new SpecError(path, `must be ${words} or absent, found ${JSON.stringify(value)}`);
}

function ppm(path: string, value: number): void {
  if (!Number.isSafeInteger(value) || Math.abs(value) > PPM_MAX) {
    throw new SpecError(path, `must be a whole number within ±${PPM_MAX} parts per million, found ${value}`);
  }
}
