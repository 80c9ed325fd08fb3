import { BUILT_IN } from '../../checks/property/built-in.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { CommonScenario, SystemWithForm } from './scenario-form.ts';
import { strictly } from './strict-run.ts';
import type { DefinedSystem } from './system-definition.ts';

/**
 * Defines a system whose parts are all derived from the run's input, which its form generates from a scenario
 * and a seed.
 */
export function systemWithForm(
  parts: SystemWithForm<ProcessTypes, CommonScenario, SystemInput, unknown>,
): DefinedSystem {
  const { form, scenarios, knownBugs, clientTerms, accept } = parts;
  const generate = (seed: number | string, chaos?: Micros): SystemInput =>
    form.inputOf(form.plainest, seed, { nodes: null, durationMicros: chaos ?? null });
  const everywhere = new Set(BUILT_IN.map(({ id }) => id));
  return {
    get nodes() {
      return parts.nodes(generate(0)).nodes.map(({ name }) => name);
    },
    properties: form.propertiesOf(form.plainest).filter(({ id }) => !everywhere.has(id)),
    form,
    ...(clientTerms !== undefined && { clientTerms }),
    ...(scenarios !== undefined && { scenarios }),
    ...(knownBugs !== undefined && { knownBugs }),
    generate,
    ...(parts.variations !== undefined && { variations: (input) => parts.variations?.(input) ?? [] }),
    simplify: () => [],
    build(input, quick = false) {
      const { seed, profile, plan, span } = input;
      const system = parts.nodes(input);
      const spec = {
        seed,
        system,
        profile,
        plan,
        span,
        families: parts.properties(input),
        ...(accept && { accept }),
      };
      return quick ? spec : strictly(spec);
    },
    describe: (input) => ({
      ...(parts.words !== undefined && { words: parts.words(input) }),
      ...(parts.clients !== undefined && { clients: parts.clients(input) }),
      ...(parts.nodeNoun !== undefined && { nodeNoun: parts.nodeNoun(input) }),
    }),
    ...(parts.findings !== undefined && {
      observe: (input, whole) => parts.findings?.(input, whole) ?? { watches: [], findings: () => ({}) },
    }),
  };
}
