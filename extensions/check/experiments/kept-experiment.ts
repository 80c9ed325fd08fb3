import { isDefinedSystem } from '../../../sim/index.ts';
import type { DefinedSystem, PropertyInfo } from '../../../sim/index.ts';
import { LabError } from './lab/lab-error.ts';
import { labSystem } from './lab/simulated/lab-system.ts';
import type { SimulatedLab } from './lab/simulated/simulated-lab.ts';
import { proofs, snapshotOfStored } from './proof.ts';
import type { ExperimentData } from './proof.ts';
import { runProbe } from './probes/run-probe.ts';
import type { CheckFinding, ComparedOutcome, FindingKind } from './verdict/finding.ts';
import { unmaskedExperiment } from './masked-experiment.ts';
import { missingSecrets } from '../../../platform/secrets/secrets.ts';

const property = (id: string, sentence: string): PropertyInfo => ({
  id,
  sentence,
  requirements: [],
  kind: 'always',
});

const PROPERTIES: Readonly<Record<FindingKind, PropertyInfo>> = {
  race: property('no-race', 'Two concurrent requests end like one of their sequential orders.'),
  'half-done': property('done-or-not-done', 'An interrupted request is done or not done.'),
  repeat: property('idempotent', 'A repeated request has the effects of one.'),
  crash: property('service-survives', 'The service does not exit.'),
  hang: property('service-responds', 'Each request gets a response.'),
  'open-transaction': property('transactions-end', 'No request leaves a transaction open.'),
  'no-recovery': property('service-recovers', 'The service works again after a broken connection.'),
  violation: property('properties-hold', 'The experiments keep the properties that the system declares.'),
};
const APPLIES = property(
  'experiment-applies',
  'The service starts, and the requests of the experiment succeed on their own.',
);

/**
 * The system that reproduces a finding of `lockstep check`, which writes the call. It runs the sequential orders and
 * all interleavings or faults again, so it remains a regression test after a fix.
 *
 * ```ts
 * gate('the last lamp is sold once', lastLamp, { runs: 1 }); // lastLamp: the default export of the written file
 * ```
 *
 * @throws {TypeError} if `data` is not what this version of `check` writes
 * @throws {Error} if its requests or data name a secret that is not set
 */
export function experiment(system: DefinedSystem, data: object): DefinedSystem {
  if (!isDefinedSystem(system)) throw new TypeError('experiment: the first argument must be a system');
  const {
    version,
    finds,
    property: violated,
    startsAt,
    variables = {},
    probe,
  } = Object(unmaskedExperiment(data)) as Partial<ExperimentData>;
  if (
    (version !== 1 && version !== 2) ||
    finds === undefined ||
    !Object.hasOwn(PROPERTIES, finds) ||
    probe?.subjects?.[0] === undefined
  )
    throw new TypeError(
      'experiment: the second argument must be data that `lockstep check` has written, with version 1 or 2',
    );
  const checked = PROPERTIES[finds];

  const run = async (lab: SimulatedLab): Promise<void> => {
    const found: CheckFinding[] = [];
    const listener = {
      wantsSources: true,
      known: [],
      found: (finding: CheckFinding) =>
        finding.kind !== finds ||
        finding.property !== violated ||
        finding.harm === 0 ||
        found.push(finding) === 0,
    };
    let skipped: string | null;
    try {
      await lab.start();
      ({ skipped } = await runProbe(lab, { ...probe, state: snapshotOfStored(probe.state) }, listener));
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      skipped = error.message;
    }
    const read = Object.entries(variables).filter(([name]) => lab.tap.variablesRead.has(name));
    skipped = missingSecrets(JSON.stringify(read)) ?? skipped;
    const [finding] = found;
    const node = lab.scheduler.program.kernel.self;
    proofs.set(experimentSystem, finding ?? null);
    lab.report?.exercise(APPLIES.id);
    if (skipped !== null) {
      lab.report?.violate(APPLIES.id, { node, message: skipped, expected: APPLIES.sentence, seen: skipped });
      return;
    }
    lab.report?.exercise(checked.id);
    if (finding === undefined) return;
    const [expected, seen] = [formatOutcomes(finding.expected), formatOutcomes(finding.seen)];
    const evidence = finding.calls.map(({ event }) => event);
    lab.report?.violate(checked.id, {
      node,
      message: `${finding.title}: ${seen}`,
      expected,
      seen,
      evidence,
      pattern: finding.id,
    });
  };
  const options = { instances: probe.instances ?? 1, variables, ...(startsAt !== undefined && { startsAt }) };
  const experimentSystem: DefinedSystem = {
    ...labSystem(system, options, { run, properties: [checked, APPLIES] }),
    definedAt: new Error('defined here').stack ?? '',
  };
  return experimentSystem;
}

function formatOutcomes(outcomes: readonly ComparedOutcome[]): string {
  return outcomes
    .map(({ label, responses, state }) => `${label} ${responses}${state === '' ? '' : `: ${state}`}`)
    .join('; ');
}
