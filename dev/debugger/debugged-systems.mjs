/** Small systems that fail, by file name. They log, and have `debugger` statements that only some runs may reach. */
export const DEBUGGED_FILES = {
  'counter.ts': `
import { SECOND, always, defineSystem } from 'lockstep';
interface Counter {
  readonly count: number;
}
export default defineSystem({
  duration: 10 * SECOND,
  faults: [],
  nodes: {
    counter: {
      timers: ['tick'],
      start(_self, _disk, _incarnation, _now, out): Counter {
        out.setTimer(0, SECOND, SECOND);
        return { count: 0 };
      },
      step(state: Counter, _input, _now, out): Counter {
        const count: number = state.count + 1;
        console.log('count %d', count);
        if (count === 1) debugger;
        out.setTimer(0, SECOND, SECOND);
        return { count };
      },
    },
  },
  properties: [
    always('below three', (world) => {
      const count = world.state('counter')?.count ?? 0;
      if (count === 3) console.warn('judged');
      return count < 3;
    }),
  ],
});
`,
  'app.ts': `
import { setTimeout as sleep } from 'node:timers/promises';
export const state: { count: number } = { count: 0 };
// These steps run none of this file's code.
setInterval(Math.random, 700);
async function run(): Promise<void> {
  for (;;) {
    await sleep(1000);
    state.count += 1;
    if (state.count === 1) debugger;
  }
}
void run();
`,
  'app-system.ts': `
import { always, defineSystem, program } from 'lockstep';
export default defineSystem({
  faults: [],
  nodes: { app: program('./app.ts', { state: ({ state }) => ({ ...state }) }) },
  properties: [always('below three', (world) => (world.state('app')?.count ?? 0) < 3)],
});
`,
  'cluster.yaml': `
name: cluster
summary: one Raft member elects itself
seed: 1
cluster: { nodes: 1 }
workload: { clients: 0, rate: 0/s }
duration: 6s
recovery: 0s
`,
};

/** For each kind of code: the run that writes a trace, where to break, and the only stop that a debugger then sees. */
export const BREAKS = [
  {
    kind: 'a state machine',
    run: ['--system', 'counter.ts', '--seed', '1', '--no-shrink'],
    at: [],
    expression: 'state',
    stop: { file: 'counter.ts', code: 'const count: number = state.count + 1;', value: { count: 2 } },
  },
  {
    kind: 'a Node program',
    run: ['--system', 'app-system.ts', '--seed', '1', '--no-shrink'],
    at: [],
    expression: 'state',
    stop: { file: 'app.ts', code: 'state.count += 1;', value: { count: 2 } },
  },
  {
    kind: 'the cluster',
    run: ['--scenario', 'cluster.yaml', '--trace'],
    at: ['3'],
    expression: '[state.role.kind, input.name]',
    stop: { file: 'step.ts', value: ['follower', 'election'] },
  },
];
