import type { PackageManager } from '../../../reports/package-manager.ts';

/** A file that `init` writes. */
export interface StarterFile {
  /** The file's path, relative to the current directory. */
  readonly path: string;
  readonly text: string;
  readonly purpose: string;
}

const SYSTEM = `import { always, defineSystem } from 'lockstep';
import type { Process } from 'lockstep';

interface Types {
  State: readonly number[]; // the tickets that a node has given out, or received
  Durable: readonly number[];
  Message: 'ticket' | number;
  Request: 'ticket';
  Response: number;
  Note: never;
}

const office: Process<Types> = {
  timers: [],
  start: (_self, disk) => (disk.kind === 'durable' ? disk.durable : []), // also after a crash
  step(tickets, input, _now, out) {
    if (input.kind !== 'request') return tickets;
    const given = [...tickets, tickets.length + 1];
    out.respond(input.id, given.length);
    out.save(given);
    return given;
  },
};

const customer: Process<Types> = {
  timers: [],
  start: () => [],
  step(tickets, input, _now, out) {
    if (input.kind === 'request') out.send(0, input.body); // node 0 is the office
    return input.kind === 'receive' ? [...tickets, Number(input.message)] : tickets;
  },
};

export default defineSystem({
  nodes: { office, ann: { process: customer, group: 'client' }, bob: { process: customer, group: 'client' } },
  requests: { ann: ['ticket'], bob: ['ticket'] },
  responses: 'none', // a customer keeps its ticket, and does not respond to these
  faults: ['crash'],
  properties: [
    always<Types['State']>('no two customers have the same ticket', (world) => {
      const shared = world.state('ann')?.find((ticket) => world.state('bob')?.includes(ticket));
      return shared === undefined || { nodes: ['ann', 'bob'], seen: \`both have ticket \${shared}\` };
    }),
  ],
});
`;

const TEST = `import * as fc from 'fast-check';
import { faultPlans, gate } from 'lockstep/vitest';
import tickets from './tickets.js';

// fast-check draws and shrinks the faults. Without the option "of", the system generates them itself.
const plan = faultPlans({ nodes: ['office'], span: '60s', kinds: ['crash'] });

gate('no ticket is given out twice', tickets, { of: fc.record({ plan }), runs: 200 });
`;

const steps = (commands: readonly string[]): string =>
  commands.map((each) => `      - run: ${each}\n`).join('');

const workflow = (
  install: readonly string[],
  exec: string,
  tests: readonly string[],
): string => `name: Lockstep

on: [push, pull_request]

jobs:
  simulate:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # Ubuntu otherwise forbids the throwaway view in which Lockstep runs your commands.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
${steps(install)}      - run: ${exec} vitest run lockstep
        env:
          # Each commit tries other seeds, and the same ones when it is built again.
          LOCKSTEP_GATE_SEED: \${{ github.sha }}
${steps(tests)}      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: lockstep
          path: reports/out
`;

/** The workflow that runs all tests in the folder, and then the project's own if it has any. */
export function workflowFile(
  { name, version, install, exec }: PackageManager,
  hasTests = false,
): StarterFile {
  const usesCorepack = name === 'yarn' && install.includes('--immutable');
  // Node does not include Corepack. Its commands replace those of any Yarn 1 on the runner, which needs `--force`.
  const setUp = usesCorepack
    ? 'npm install --global --force corepack && corepack enable'
    : `npm install --global ${version === undefined ? name : `${name}@${version}`}`;
  const commands = name === 'npm' ? ['npm ci'] : [setUp, [name, ...install].join(' ')];
  return {
    path: '.github/workflows/lockstep.yml',
    text: workflow(commands, exec, hasTests ? [`${name} run test`] : []),
    purpose: 'runs the test on GitHub',
  };
}

/** The files of the default `init` example. Its system is the one in docs/your-code/test-a-protocol.md. */
export const STARTER_FILES: readonly StarterFile[] = [
  { path: 'lockstep/tickets.ts', text: SYSTEM, purpose: 'a small system, with a bug' },
  { path: 'lockstep/tickets.test.ts', text: TEST, purpose: 'a test that finds the bug' },
];
