import { nodesOfFault } from '../../faults/map-nodes.ts';
import { PARTS, normalizePlan, partsOf, withParts } from '../../runs/input/input-parts.ts';
import type { InputParts } from '../../runs/input/input-parts.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { streams } from '../../primitives/random/streams.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';
import { DeepFreeze } from '../../primitives/values/deep-freeze.ts';
import { findNonJson } from '../../primitives/values/plain-json.ts';
import { SpecError, checkSpec } from '../../world/spec/spec-check.ts';
import type { System } from '../../world/spec/system.ts';
import type { NormalDefinition } from './normal-definition.ts';
import { isParticipant } from '../../primitives/plan/awaited-state.ts';

type CustomFunctions = Pick<NormalDefinition, 'generate' | 'simplify'>;

/** Calls a system's custom `generate` and `simplify` functions, and validates their results. */
export class CustomInputs {
  private readonly functions: CustomFunctions;
  private readonly systemFor: (input: SystemInput) => System<ProcessTypes>;

  constructor(functions: CustomFunctions, systemFor: (input: SystemInput) => System<ProcessTypes>) {
    this.functions = functions;
    this.systemFor = systemFor;
  }

  /**
   * Applies the system's custom generator to a generated input.
   *
   * @throws {TypeError} if the result is not runnable, or does not depend on the seed alone
   */
  applyGenerator(input: SystemInput): SystemInput {
    const { functions } = this;
    if (functions.generate === undefined) return input;
    const given = frozenParts(input);
    const once = (): unknown => functions.generate?.(streams(input.seed).stream('generate/own'), given);
    const returned = once();
    const changed = this.applyParts(input, returned, 'generate');
    const difference = differenceOf(returned, once());
    if (difference === null) return changed;
    const found = `generate returns two inputs for the same seed: ${difference}`;
    throw new TypeError(`defineSystem: ${found}; use only the random source that it receives`);
  }

  /**
   * Yields the simpler inputs that the system's custom shrinker proposes.
   *
   * @throws {TypeError} if one of them is not runnable
   */
  *simpler(input: SystemInput): Generator<SystemInput> {
    const candidates: unknown = this.functions.simplify?.(frozenParts(input)) ?? [];
    if (typeof candidates !== 'object' || candidates === null || !(Symbol.iterator in candidates))
      throw new TypeError('defineSystem: simplify must return a list of simpler inputs');
    for (const candidate of candidates as Iterable<unknown>)
      yield this.applyParts(input, candidate, 'simplify');
  }

  private applyParts(input: SystemInput, returned: unknown, from: keyof CustomFunctions): SystemInput {
    const problem = validateParts(returned, input);
    if (problem !== null) throw new TypeError(`defineSystem: ${from} ${problem}`);
    const changed = withParts(input, returned as Partial<InputParts>);
    try {
      checkSpec({ ...changed, system: this.systemFor(changed), families: [] });
      checkNodes(changed, this.systemFor(changed));
    } catch (error) {
      if (!(error instanceof SpecError)) throw error;
      throw new TypeError(`defineSystem: ${from} returns ${error.message.replace(/^(plan|profile)\./, '')}`);
    }
    return normalizePlan(changed);
  }
}

/** Returns the parts of an input, frozen because the input is used again. */
function frozenParts(input: SystemInput): InputParts {
  return new DeepFreeze().of(partsOf(input));
}

/**
 * Validates the parts that a custom function returned, which may be untyped JavaScript. Returns an error
 * message, or null.
 */
function validateParts(returned: unknown, { span, settings }: SystemInput): string | null {
  if (typeof returned !== 'object' || returned === null || Array.isArray(returned) || 'then' in returned)
    return `must return parts of the input, such as { faults: [] }`;
  for (const [name, part] of entriesAsWritten<unknown>({ ...returned })) {
    if (name === 'chaos') {
      if (part !== span.chaos) return 'cannot change chaos: it is the option duration of defineSystem';
      continue;
    }
    if (name === 'settings' && settings !== undefined) continue;
    if (!PARTS.some((known) => known === name))
      return `returns '${name}', which is not part of an input: there are ${PARTS.join(', ')}`;
    const invalid = findNonJson(part, name);
    if (invalid !== null)
      return `must return plain JSON, because traces store it: ${invalid.path} is ${invalid.found}`;
    if (name === 'faults' && !isListOf(part, (item) => isRecord(item) && isRecord(item['fault'])))
      return 'must return faults as a list of { at, fault }';
    if (name === 'requests' && !isListOf(part, isRecord))
      return 'must return requests as a list of { at, node, body }';
    if (!isRecord(part)) return `must return ${name} as an object`;
  }
  return null;
}

function isListOf(value: unknown, isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isItem);
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** Checks that a plan names only existing nodes, because the world would silently skip the others. */
function checkNodes({ plan }: SystemInput, { nodes, symbols = [] }: System<ProcessTypes>): void {
  const names = [...nodes.map(({ name }) => name), ...symbols];
  const check = (path: string, node: string): void => {
    if (!names.includes(node) && !isParticipant(node))
      throw new SpecError(path, `there is no node "${node}"; available: ${names.join(', ')}`);
  };
  for (const [at, { fault }] of plan.faults.entries())
    for (const node of nodesOfFault(fault)) check(`faults[${at}].fault`, node);
  for (const [at, { node, body }] of plan.requests.entries()) {
    check(`requests[${at}].node`, node);
    if (body === undefined) throw new SpecError(`requests[${at}].body`, 'must have the body of the request');
  }
}

/**
 * Describes the first path at which two plain values differ, with both values. Returns null if they are
 * equal.
 */
function differenceOf(first: unknown, second: unknown, path = ''): string | null {
  if (Object.is(first, second)) return null;
  if (typeof first !== 'object' || typeof second !== 'object' || first === null || second === null)
    return `${path} is ${JSON.stringify(first)}, then ${JSON.stringify(second)}`;
  for (const key of Object.keys({ ...first, ...second }).sort()) {
    const childPath = Array.isArray(first) ? `${path}[${key}]` : `${path}${path === '' ? '' : '.'}${key}`;
    const found = differenceOf(Reflect.get(first, key), Reflect.get(second, key), childPath);
    if (found !== null) return found;
  }
  return null;
}
