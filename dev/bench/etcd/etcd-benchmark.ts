import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { descendantsCpuMs } from '../applications/tree-cpu.ts';
import { median } from '../statistics.ts';

// Both paths are relative to the benchmark's bundle in `build/`.
const ROOT = fileURLToPath(new URL('..', import.meta.url));
const SERVER = fileURLToPath(new URL('etcd-server', import.meta.url));

const ADDRESSES = ['127.0.0.11', '127.0.0.12', '127.0.0.13'];

/** The length of the workload, and the number of runs after the first one of a process. */
const FULL = { seconds: 60, laterRuns: 6 };
const QUICK = { seconds: 5, laterRuns: 1 };

interface Cost {
  readonly cpuMs: number;
  readonly realMs: number;
}

/** The cost of one run of `examples/etcd/` without faults. `first` includes the start of the command. */
export type EtcdSample = Readonly<Record<'native' | 'first' | 'later', Cost>>;

/** Runs the cluster and the workload of `examples/etcd/` as real processes and in the simulation, in turn. */
export function etcdSamples(rounds: number, isQuick: boolean, log: (what: string) => void): EtcdSample[] {
  const { seconds, laterRuns } = isQuick ? QUICK : FULL;
  log('building etcd twice');
  execFileSync('go', ['build', '-o', SERVER, './server'], { cwd: `${ROOT}examples/etcd` });
  simulate(1, QUICK.seconds);
  return Array.from({ length: rounds }, (_, round) => {
    log(`round ${round + 1} of ${rounds}`);
    const [first, all] = [simulate(1, seconds), simulate(1 + laterRuns, seconds)];
    const later = {
      cpuMs: (all.cpuMs - first.cpuMs) / laterRuns,
      realMs: (all.realMs - first.realMs) / laterRuns,
    };
    return { native: runNatively(seconds), first, later };
  });
}

/** Formats the medians. */
export function etcdTable(samples: readonly EtcdSample[]): string {
  const row = (label: string, side: keyof EtcdSample): string => {
    const seconds = (figure: keyof Cost): string =>
      (median(samples.map((sample) => sample[side][figure])) / 1000).toFixed(1);
    return `${label.padEnd(28)}  ${seconds('cpuMs')} s of CPU time, ${seconds('realMs')} s of real time`;
  };
  return [
    row('real processes', 'native'),
    row('simulated, a single run', 'first'),
    row('simulated, each further run', 'later'),
  ].join('\n');
}

function simulate(runs: number, seconds: number): Cost {
  const options = [
    '--system',
    'dev/bench/etcd/calm.mjs',
    '--seeds',
    `1..${runs}`,
    '--duration',
    `${seconds}s`,
  ];
  const [cpuBefore, started] = [descendantsCpuMs(), performance.now()];
  execFileSync('npm', ['run', '-s', 'sim', '--', ...options, '--jobs', '1', '--json'], { cwd: ROOT });
  return { cpuMs: descendantsCpuMs() - cpuBefore, realMs: performance.now() - started };
}

function runNatively(seconds: number): Cost {
  const env = { ...process.env, ETCD_SERVER: SERVER, CHAOS_SECONDS: String(seconds) };
  const command = ['--import', 'tsx', 'dev/bench/etcd/native.mjs', ...ADDRESSES];
  return JSON.parse(execFileSync(process.execPath, command, { cwd: ROOT, env, encoding: 'utf8' })) as Cost;
}
