import { MILLISECOND, MINUTE, SECOND, defineSystem, program } from 'lockstep';
import type { DefinedSystem, ProcessTypes, PropertyFamily } from 'lockstep';
import { defineExcuse } from '../../../../../sim/index.ts';
import { AUTHORITY, CERTIFICATES } from '../certificates.generated.ts';
import type { Role } from '../deployment.ts';
import { TOLERATED } from '../machine-options.ts';
import { CHECKS } from './promises.ts';
import type { Observation } from './promises.ts';
import { NAMES } from './service.ts';
import { MACHINES, drawSteps } from './steps.ts';

const OPERATOR = 'operator';

/** Far more than the operator needs. A run that reaches it is incomplete. */
const MAX_RUN = 10 * MINUTE;

/** A new cluster of one cannot be told from a member that has lost its disk, which must stop. */
export const FOUNDER_HAS_YIELDED = defineExcuse({
  effect: 'exempt',
  cause: 'after a lone founder has yielded to a serving cluster that lists it',
});

/** Starts the operator, turns its checks into verdicts, and lets the run last until it has finished. */
export const operatorChecks: PropertyFamily<ProcessTypes> = {
  name: 'operator',
  properties: Object.entries(CHECKS).map(([id, sentence]) => ({
    id,
    sentence,
    requirements: [],
    kind: 'always',
  })),
  monitor(view, report) {
    const operator = view.nodeCount - 1;
    let hasFinished = false;
    report.wakeAt(view.recoveryFrom + SECOND);
    return {
      onWake: () => report.probe?.(operator, { call: 'operate' }),
      onNote(node, note) {
        const observed = note as Observation;
        hasFinished ||= observed.kind === 'finished';
        if (observed.kind === 'yielded') report.excuse?.(observed.id, FOUNDER_HAS_YIELDED);
        if (observed.kind !== 'checked') return;
        const { id, problem } = observed;
        report.exercise(id);
        if (problem !== null)
          report.violate(id, { node, message: problem, expected: CHECKS[id], seen: problem });
      },
      onRespond(_node, _request, response) {
        // Otherwise, a mistake in the operator would silently skip its checks.
        const { error } = response as { readonly error?: string };
        if (error !== undefined) throw new Error(`the operator has failed: ${error}`);
      },
      overtime: (end) => (hasFinished || end > MAX_RUN ? end : end + SECOND),
      onEnd() {
        if (!hasFinished) report.undecided?.('majority-serves', 'the operator has not finished');
      },
    };
  },
};

/** Defines five machines with the unchanged product, on which an operator performs drawn actions while clients write. */
export function operatorSystem(role: Role): DefinedSystem {
  const identities = NAMES[role].flatMap(([name, certificate]) => {
    const { cert = '', key = '' } = CERTIFICATES[certificate] ?? {};
    return [
      [`${name}.pem`, cert],
      [`${name}.key`, key],
    ] as const;
  });
  const files = { 'ca.pem': AUTHORITY, ...Object.fromEntries(identities) };
  const system = defineSystem({
    defaultProperties: false,
    settings: {
      streams: {
        kind: 'count',
        from: 0,
        to: 1,
        default: role === 'member' ? [0, 1] : 0,
        summary: 'Whether the machine is a StreamingMachine, with a snapshot every five entries.',
      },
    },
    nodes({ streams }) {
      const env = { ROLE: role, STREAMS: String(streams) };
      const machine = () => program(`./machine/${role}.ts`, { files, env, tolerate: TOLERATED });
      return {
        ...Object.fromEntries(MACHINES.map((name) => [name, machine()])),
        [OPERATOR]: program('./main.ts', { env }),
      };
    },
    properties: [operatorChecks],
    generate(random, input) {
      const latency = (max: number) => [(max * MILLISECOND) / 10, max * MILLISECOND] as const;
      return {
        faults: [],
        requests: drawSteps(random).map((step, at) => ({
          at: (at + 1) * 20 * MILLISECOND,
          node: OPERATOR,
          body: { call: 'plan', with: [step] },
        })),
        network: { ...input.network, latency: latency(random.pick([1, 10, 40])), loss: 0 },
        disk: { ...input.disk, latency: latency(random.pick([1, 5, 20])) },
      };
    },
    knownBugs: `./bugs/operated-${role}`,
  });
  // The option `generate` cannot choose the length of a run.
  const generate = system.generate.bind(system);
  system.generate = (...given) => {
    const input = generate(...given);
    return { ...input, span: { ...input.span, chaos: SECOND, recovery: 2 * SECOND } };
  };
  return system;
}
