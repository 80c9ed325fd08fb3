import { expect, it } from 'vitest';
import { run } from '../../sim/index.ts';
import type { Process } from '../../sim/index.ts';
import type { Scenario } from '../input/file/scenario.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import type { ClusterRelease } from '../nodes/releases/release.ts';
import { release as current } from '../nodes/releases/release.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import { openScenario } from '../runs/generate/testing/open-scenario.ts';
import { prepare } from './prepare.ts';
import { upgradedClusterOf, upgradedScenario, withEarlierCodeAlone } from './upgrades.ts';

type Member = Process<ClusterTypes>;
type State = ClusterTypes['State'];
type Message = ClusterTypes['Message'] & { echo?: number; echoed?: number };
type Translation = (message: Message) => Message;

const SCENARIO = upgradedScenario(openScenario('chaos'), 'c0ffee0') as Scenario;

/** Returns a release whose members are the current ones with a changed process. */
const releaseWith = (change: (process: Member) => Member, fields = current.fields): ClusterRelease => ({
  ...current,
  fields,
  nodes: (layout) => current.nodes(layout).map((node) => ({ ...node, process: change(node.process) })),
});

/** Changes each message that a process sends, and each that it receives. */
const translating =
  (sent: Translation, received: Translation) =>
  (process: Member): Member => ({
    ...process,
    step: (state, input, now, out) =>
      process.step(
        state,
        input.kind === 'receive' ? { ...input, message: received(input.message) } : input,
        now,
        {
          ...out,
          send: (to, message) => out.send(to, sent(message)),
        },
      ),
  });

function upgrade(release: ClusterRelease, seed = 1) {
  const generated = generateRun(SCENARIO, seed);
  const result = run({ ...prepare(generated), system: upgradedClusterOf(generated, release) });
  const observer = withEarlierCodeAlone({ watches: [], findings: () => ({}) }, generated, release);
  return { violated: result.violation?.property, findings: observer.findings(result).findings ?? [] };
}

it('an upgrade to the same code passes', () => {
  expect(upgrade(current).violated).toBeUndefined();
});

it('seeds draw upgrades and rollbacks', () => {
  const faults = [1, 2, 3, 4, 5, 6, 7, 8].flatMap((seed) => generateRun(SCENARIO, seed).plan.faults);
  expect(
    new Set(faults.flatMap(({ fault }) => (fault.kind === 'restart' ? (fault.version ?? []) : []))),
  ).toEqual(new Set(['next', 'old']));
});

it('a renamed field of a message fails, and only with the upgrade', () => {
  const renamed = translating(
    ({ echo, ...rest }) => (echo === undefined ? rest : { ...rest, echoed: echo }),
    (message) => (message.kind === 'heartbeat' ? { ...message, echo: message.echoed ?? -1 } : message),
  );
  expect(upgrade(releaseWith(renamed))).toEqual({ violated: 'converges-in-3s', findings: [] });
});

it('a kind of message that only the earlier version has is no error of the simulator', () => {
  const system = upgradedClusterOf(generateRun(SCENARIO, 1), current);
  expect(system.messageKinds[system.kindOf({ kind: 'farewell' })]).toBe('unknown to the current version');
});

it('a failure of the earlier code alone is called that', () => {
  const mute = translating(
    (message) => (message.kind === 'heartbeat' ? { ...message, echo: -1 } : message),
    (message) => message,
  );
  expect(upgrade(releaseWith(mute)).findings).toMatchObject([
    { text: 'This run also violates converges-in-3s with the code of c0ffee0 alone, without any upgrade.' },
  ]);
});

it('checks read a field where the earlier version keeps it', () => {
  const wrapped = ({ raft, ...rest }: State & { raft?: object }) => ({ ...rest, consensus: raft });
  const unwrapped = ({ consensus, ...rest }: State & { consensus?: object }) => ({
    ...rest,
    raft: consensus,
  });
  const moving = (process: Member): Member => ({
    ...process,
    start: (...given) => wrapped(process.start(...given)),
    step: (state, ...given) => wrapped(process.step(unwrapped(state), ...given)),
  });
  const fields = current.fields.map((path) => path.replace('state.raft', 'state.consensus'));
  const release = { ...releaseWith(moving, fields), list: (state: State) => current.list(unwrapped(state)) };
  expect(upgrade(release).violated).toBeUndefined();
});
