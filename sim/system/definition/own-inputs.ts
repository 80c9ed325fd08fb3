import { nodesOfFault } from '../../faults/map-nodes.ts';
import { PARTS, normalizePlan, partsOf, withParts } from '../../input/input-parts.ts';
import type { InputParts } from '../../input/input-parts.ts';
import type { SystemInput } from '../../input/system-input.ts';
import type { ProcessTypes } from '../../process/process.ts';
import { streams } from '../../random/streams.ts';
import { entriesAsWritten } from '../../values/as-written.ts';
import { DeepFreeze } from '../../values/deep-freeze.ts';
import { findNoJson } from '../../values/plain-json.ts';
import { SpecError, checkSpec } from '../../world/spec/spec-check.ts';
import type { System } from '../../world/spec/system.ts';
import type { SystemDefinition } from './system-definition.ts';

type OwnFunctions = Pick<SystemDefinition, 'generate' | 'simplify'>;

/** The inputs that a system generates and simplifies with functions of its own. */
export class OwnInputs {
  private readonly functions: OwnFunctions;
  private readonly systemFor: (input: SystemInput) => System<ProcessTypes>;

  constructor(functions: OwnFunctions, systemFor: (input: SystemInput) => System<ProcessTypes>) {
    this.functions = functions;
    this.systemFor = systemFor;
  }

  /**
   * The generated input with the parts that the system generates itself.
   *
   * @throws {TypeError} if no run can follow from them, or if they do not follow from the seed alone
   */
  generated(input: SystemInput): SystemInput {
    const { functions } = this;
    if (functions.generate === undefined) return input;
    const given = frozenParts(input);
    const once = (): unknown => functions.generate?.(streams(input.seed).stream('generate/own'), given);
    const returned = once();
    const changed = this.changed(input, returned, 'generate');
    const difference = differenceOf(returned, once());
    if (difference === null) return changed;
    const found = `generate returns two inputs for the same seed: ${difference}`;
    throw new TypeError(`defineSystem: ${found}; use only the random source that it receives`);
  }

  /**
   * The simpler inputs that the system proposes.
   *
   * @throws {TypeError} if no run can follow from one of them
   */
  *simpler(input: SystemInput): Generator<SystemInput> {
    const candidates: unknown = this.functions.simplify?.(frozenParts(input)) ?? [];
    if (typeof candidates !== 'object' || candidates === null || !(Symbol.iterator in candidates))
      throw new TypeError('defineSystem: simplify must return a list of simpler inputs');
    for (const candidate of candidates as Iterable<unknown>) yield this.changed(input, candidate, 'simplify');
  }

  private changed(input: SystemInput, returned: unknown, from: keyof OwnFunctions): SystemInput {
    const complaint = complaintAboutParts(returned, input);
    if (complaint !== null) throw new TypeError(`defineSystem: ${from} ${complaint}`);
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

/** Frozen, for what it is made from is used again. */
function frozenParts(input: SystemInput): InputParts {
  return new DeepFreeze().of(partsOf(input));
}

/** What is returned may come from JavaScript. */
function complaintAboutParts(returned: unknown, { span, settings }: SystemInput): string | null {
  if (typeof returned !== 'object' || returned === null || Array.isArray(returned) || 'then' in returned)
    return `must return parts of the input, such as { faults: [] }`;
  for (const [name, part] of entriesAsWritten<unknown>({ ...returned })) {
    if (name === 'chaos') {
      if (part !== span.chaos) return 'cannot change chaos: it is an option of defineSystem';
      continue;
    }
    if (name === 'settings' && settings !== undefined) continue;
    if (!PARTS.some((known) => known === name))
      return `returns '${name}', which is not part of an input: there are ${PARTS.join(', ')}`;
    const strange = findNoJson(part, name);
    if (strange !== null)
      return `must return plain JSON, because traces store it: ${strange.path} is ${strange.found}`;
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

/** The world passes over what happens to nodes that it does not find. */
function checkNodes({ plan }: SystemInput, { nodes }: System<ProcessTypes>): void {
  const names = nodes.map(({ name }) => name);
  const check = (path: string, node: string): void => {
    if (!names.includes(node))
      throw new SpecError(path, `there is no node "${node}"; available: ${names.join(', ')}`);
  };
  for (const [at, { fault }] of plan.faults.entries())
    for (const node of nodesOfFault(fault)) check(`faults[${at}].fault`, node);
  for (const [at, { node, body }] of plan.requests.entries()) {
    check(`requests[${at}].node`, node);
    if (body === undefined) throw new SpecError(`requests[${at}].body`, 'must have the body of the request');
  }
}

/** The first place where two values of plain data differ, with both; null if they are the same. */
function differenceOf(first: unknown, second: unknown, path = ''): string | null {
  if (Object.is(first, second)) return null;
  if (typeof first !== 'object' || typeof second !== 'object' || first === null || second === null)
    return `${path} is ${JSON.stringify(first)}, then ${JSON.stringify(second)}`;
  for (const key of Object.keys({ ...first, ...second }).sort()) {
    const place = Array.isArray(first) ? `${path}[${key}]` : `${path}${path === '' ? '' : '.'}${key}`;
    const found = differenceOf(Reflect.get(first, key), Reflect.get(second, key), place);
    if (found !== null) return found;
  }
  return null;
}
