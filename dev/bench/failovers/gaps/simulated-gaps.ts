import { parseScenario } from '../../../../scenarios/input/file/parse-scenario.ts';
import { generateRun } from '../../../../scenarios/runs/generate/generate-run.ts';
import { haproxyFiles } from '../../../../scenarios/input/haproxy/haproxy-files.ts';
import { clientName } from '../../../../scenarios/nodes/raft-cluster/system.ts';
import { prepare } from '../../../../scenarios/system/prepare.ts';
import { SECOND, run } from '../../../../sim/index.ts';
import { TIMEOUTS, WARM_UP, gapsOf } from './experiments.ts';
import type { Experiment, Wait } from './experiments.ts';

/** The only property that is checked, chosen because it is the cheapest. */
const PROPERTY = 'one-answer-200';

/** Returns the scenario's YAML, with the defaults of real controllers, and a network and disks like one machine's. */
function scenarioOf({ fault, lasts, attemptTimeout }: Experiment, schedule: readonly number[]): string {
  const action = {
    handover: 'transfer: {}',
    kill: `crash: '@leader', signal: SIGKILL, for: ${lasts}s`,
    freeze: `pause: { node: '@leader', for: ${lasts}s }`,
  }[fault];
  const times = schedule.map((seconds) => `${Math.round(1000 * seconds)}ms`);
  return `
name: gaps
summary: one fault hits the leader again and again
system: controllers
cluster:
  nodes: 3
  config:
    raft: { ${TIMEOUTS.join(', ')}, reads: read-index, voteGuard: timeout }
    controller: { forwarding: true }
network: { latency: 100us..1ms }
disk: { latency: 500us..5ms }
workload: { clients: 1, rate: 13/s, mix: { put: 1, cas: 0, get: 0 }, backoff: 75ms, attemptTimeout: ${attemptTimeout}s }
duration: ${times.pop()}
recovery: 1s
properties: [${PROPERTY}]
faults: [${times.map((at) => `{ at: ${at}, ${action} }`).join(', ')}]`;
}

/** Returns the gaps of a simulated client behind a balancer with the given `haproxy.cfg`. */
export function simulatedGaps(haproxy: string, experiment: Experiment, faults: number): readonly number[] {
  const schedule = Array.from(
    { length: faults + 1 },
    (_, count) => WARM_UP + count * (experiment.lasts + experiment.rest),
  );
  const parsed = parseScenario('gaps', scenarioOf(experiment, schedule), { properties: [PROPERTY] });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const reading = haproxyFiles.applied(parsed.scenario, 'haproxy.cfg', haproxy);
  if (!('value' in reading)) throw new Error(JSON.stringify(reading.mistakes));
  const waits: Wait[] = [];
  let [from, attempts] = [0, 0];
  const { violation } = run({
    ...prepare(generateRun(reading.value, 1)),
    watch: (view) => ({
      sendsOf: ['command', 'open-session'],
      onSend(node) {
        if (view.name(node) !== clientName(0)) return;
        if (attempts === 0) from = view.now / SECOND;
        attempts += 1;
      },
      onRespond(_node, _id, body) {
        if (body.kind !== 'outcome' || body.status !== 'written') return;
        waits.push({ from, until: view.now / SECOND, attempts });
        attempts = 0;
      },
    }),
  });
  if (violation !== null) throw new Error(`the simulated cluster violates ${violation.property}`);
  return gapsOf(waits, schedule);
}
