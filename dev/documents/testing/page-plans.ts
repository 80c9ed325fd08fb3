import { ROOT, transcript } from './readme.ts';

/** What following a page needs beyond its own blocks. */
export interface PagePlan {
  /** Set if every command runs as written, and every block is a command, a file, a change or a transcript that must match. */
  readonly isTutorial?: true;
  /** The commands that create what the page's text assumes, by a part of the command before which they run. */
  readonly before?: Readonly<Record<string, readonly string[]>>;
  /** The commands that use the page's files, where only its text says how. They run last. */
  readonly after?: readonly string[];
  /** The number of seeds to which longer campaigns are cut. Default: 2. */
  readonly seeds?: number;
  /** The exit codes of the scenarios that fail on purpose, by their names. */
  readonly failing?: Readonly<Record<string, number>>;
  /** The keys that complete a part of a scenario, apart from its name. Null if the page's YAML is of other kinds of file. */
  readonly scenario?: object | null;
  /** The commands that need servers, Go, a whole service or complete shrinking, each with the test that runs them. */
  readonly elsewhere?: readonly (readonly [command: RegExp, test: string])[];
}

/** The seed whose report the guide to debugging shows. */
const DEBUGGED_SEED = transcript('failure')[0]?.split(' ').at(-1);

const PACKAGE = 'node_modules/lockstep';
const CHECK_IN_PLACE = [/check --in-place/, 'extensions/check/in-place/check-in-place.slow.test.ts'] as const;

const SCHEDULER = `import { defineSystem, httpClient, postgres, program } from "lockstep";
const instance = (NAME: string) => program("./scheduler.mjs", { env: { NAME } });
export default defineSystem({
  nodes: { db: postgres({ schema: "./scheduler.sql" }), a: instance("a"), receiver: instance("receiver"), ann: httpClient() },
  requests: { ann: [{ url: "http://a/jobs", method: "POST" }] },
});`;

/** The plans by the paths of their pages. Any other page is followed with the defaults. */
export const PLANS: Readonly<Record<string, PagePlan>> = {
  'README.md': {
    elsewhere: [
      [/^npm (?:ci|test)$/, '.ci/run'],
      [/--mutant/, 'dev/documents/readme.long.test.ts'],
    ],
  },
  'docs/cluster/getting-started.md': { isTutorial: true },
  'docs/your-code/test-a-service.md': { isTutorial: true },
  'docs/your-code/test-a-protocol.md': { isTutorial: true },
  'docs/cluster/configuration.md': {
    scenario: null,
    before: { 'check-config ctrl1.yaml': [`cp ${PACKAGE}/docs/examples/openziti.yaml ctrl1.yaml`] },
  },
  'docs/cluster/haproxy.md': {
    before: { '--config ctrl1.yaml': [`cp ${PACKAGE}/docs/examples/openziti.yaml ctrl1.yaml`] },
  },
  'docs/cluster/deployment.md': {
    before: { 'vitest run': ["sed -i 's|^system: controllers|system: ./knows-leader.ts|' prod.yaml"] },
  },
  'docs/real-machines/live.md': {
    scenario: null,
    elsewhere: [
      [/lockstep cluster$/, 'extensions/live/commands/long-commands.slow.test.ts'],
      [/lockstep (?:controller|ctl) /, 'extensions/live/procedures/manual.long.test.ts'],
    ],
  },
  'docs/real-machines/live-reference.md': {
    scenario: null,
    elsewhere: [[/--record|replay-recording/, 'extensions/live/commands/recording.slow.test.ts']],
  },
  'docs/real-machines/raft.md': { elsewhere: [[/tsx|curl/, 'examples/key-value/store.long.test.ts']] },
  'docs/guides/inspect.md': {
    before: {
      'lockstep why': [
        `cp ${PACKAGE}/examples/lock.ts .`,
        'npx lockstep --system lock.ts --seed 4 # exit code 1',
      ],
    },
  },
  'docs/guides/scenarios.md': { seeds: 10, scenario: { system: 'controllers' } },
  'docs/guides/objectives.md': { scenario: { system: 'controllers' } },
  'docs/guides/targeted-faults.md': {
    before: { 'after-the-vote': [`cp ${PACKAGE}/examples/two-phase-commit.ts .`] },
  },
  'docs/guides/fixes.md': { before: { 'tickets.ts': ['npx lockstep init'] } },
  'docs/guides/fast-check.md': {
    after: [
      'npx lockstep init',
      `cp ${PACKAGE}/examples/run-spec.ts .`,
      'npx vitest run ring # exit code 1',
      'npx vitest run lockstep/tickets # exit code 1',
    ],
  },
  'docs/guides/many-machines.md': {
    elsewhere: [[/--queue/, 'runner/campaign/queue/queue-processes.long.test.ts']],
  },
  'docs/your-code/check.md': {
    scenario: null,
    elsewhere: [CHECK_IN_PLACE, [/check -- /, 'extensions/check/check.long.test.ts']],
  },
  'docs/your-code/check-findings.md': { scenario: null },
  'docs/your-code/check-data.md': { elsewhere: [CHECK_IN_PLACE] },
  'docs/your-code/consensus.md': {
    before: { 'four-operations': [`cp ${PACKAGE}/examples/raft-cluster.ts .`] },
    scenario: { system: './raft-cluster.ts' },
  },
  'docs/guides/coverage.md': {
    seeds: 20,
    before: {
      '--changed': [
        "sed -i 's/^export default /&  /' examples/two-phase-commit.ts # in the checkout, like npm run sim",
      ],
    },
  },
  'docs/guides/debugging.md': {
    before: {
      'out/swarm-': [`npm run sim -- --scenario swarm --seed ${DEBUGGED_SEED} --no-shrink # exit code 1`],
    },
  },
  'docs/your-code/explore.md': { failing: { 'late-copy': 1 } },
  'docs/your-code/go.md': { elsewhere: [[/--system/, 'examples/hashicorp-raft/system.long.test.ts']] },
  'docs/your-code/go-test.md': { elsewhere: [[/go test/, 'dev/released/go-test.long.test.ts']] },
  'docs/your-code/program-faults.md': {
    before: {
      '--scenario': [
        `mkdir -p jobs/node_modules && ln -s '${ROOT}/node_modules/pg' jobs/node_modules`,
        `cp '${ROOT}'/extensions/programs/calls/trials/testing/scheduler.* jobs`,
        `echo '${SCHEDULER}' >jobs/system.ts`,
      ],
    },
    scenario: { system: './jobs/system.ts', duration: '30s' },
  },
  'docs/your-code/program-files.md': {
    after: ['npx lockstep --system ./two-counters.ts --seeds 1..20 --no-shrink # exit code 1'],
  },
  'docs/your-code/programs.md': {
    seeds: 100,
  },
  'docs/your-code/scripts.md': {
    after: [`cp ${PACKAGE}/examples/lock-service/*.ts .`, 'npx vitest run'],
  },
  'docs/your-code/secrets.md': { scenario: null },
  'docs/your-code/systems.md': { seeds: 100, failing: { 'duplicated-token': 1 } },
  'docs/your-code/test-your-raft.md': { seeds: 5 },
  'docs/your-code/upgrades.md': { elsewhere: [[/--upgrade-from/, 'runner/upgrade/projects.long.test.ts']] },
  'docs/your-code/writing-properties.md': {
    seeds: 5,
    after: ['npx lockstep --system ./kept.ts --seeds 1..20 --no-shrink # exit code 1'],
  },
};
