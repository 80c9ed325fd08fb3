import { historyOf } from '../history-load.ts';
import type { HistoryLoad } from '../history-load.ts';
import { historyFile } from './history-file.ts';

/** Something that a user waits for, in a project that has installed the package. */
export interface Wait {
  readonly name: string;
  /** The files that the commands read, by their names. */
  readonly files?: () => Readonly<Record<string, string>>;
  /** A command that writes the input. It is not timed. */
  readonly before?: string;
  readonly command: string;
  /** The plain run, or the peer, with which the command is compared. */
  readonly plain?: string;
}

const LOCKSTEP = 'node_modules/.bin/lockstep';

/** Returns the waits for the inputs of a seed. Their jobs grow in proportion to `scale`. */
export function waitsOf(seed: number, scale: number): readonly Wait[] {
  return [
    ...waitsOfRun('cluster', seed, `--duration ${90 * scale}s`),
    ...waitsOfRun('service', seed, `--system ./lock-service.ts --duration ${120 * scale}s`),
    ...waitsOfCampaigns(seed, scale),
    ...waitsOfHistories(seed, scale),
    {
      name: 'explore',
      command: `${LOCKSTEP} explore --scenario raft --strategy breadth --depth ${scale === 1 ? 10 : 13} --jobs 1`,
    },
    {
      name: 'check',
      command: `${LOCKSTEP} check --system examples/shop/system.ts --experiments ${5 * scale} --jobs 1`,
    },
    {
      name: 'go test',
      files: () => ({ 'go.mod': 'module example.com/waits\n\ngo 1.27\n', 'pool_test.go': GO_TEST }),
      before: `go test . && ${LOCKSTEP} go test . --seed 1`,
      command: `${LOCKSTEP} go test . --seeds ${seedsFrom(seed, 30 * scale)} --jobs 1`,
      plain: `go test . -count ${30 * scale}`,
    },
  ];
}

function waitsOfRun(system: string, seed: number, options: string): Wait[] {
  const plain = `${LOCKSTEP} ${options} --seed ${seed}`;
  const before = `rm -rf traced && ${plain} --trace --out traced`;
  const trace = 'traced/*/trace.jsonl';
  const files = () => ({
    'lock-service.ts': `import { lockService } from './examples/lock-service/system.ts';
      export default lockService({ rechecks: true });`,
  });
  return [
    { name: 'run', command: plain },
    { name: '--trace', command: `${plain} --trace`, plain },
    { name: '--report', command: `${plain} --report`, plain },
    { name: 'replay', before, command: `${LOCKSTEP} replay ${trace}`, plain },
    { name: 'show', before, command: `${LOCKSTEP} show ${trace}`, plain },
    { name: 'show --story', before, command: `${LOCKSTEP} show ${trace} --story`, plain },
    { name: 'show --text', before, command: `${LOCKSTEP} show ${trace} --text --from 0:30 --to 0:31`, plain },
    { name: 'show --export', before, command: `${LOCKSTEP} show ${trace} --export mermaid`, plain },
  ].map((wait) => ({ ...wait, files, name: `${system}: ${wait.name}` }));
}

function waitsOfCampaigns(seed: number, scale: number): Wait[] {
  const cluster = `${LOCKSTEP} --seeds ${seedsFrom(seed, 3 * scale)} --jobs 1`;
  const runs = 300 * scale;
  const protocol = `${LOCKSTEP} --system ./lock.ts --seeds ${seedsFrom(seed, runs)} --jobs 1`;
  const files = () => ({
    'lock.ts': `import { lockSystem } from './examples/lock.ts';
      export default lockSystem({ saves: true });`,
    'library.ts': `import { run } from 'lockstep';
      import system from './lock.ts';
      for (let n = 0; n < ${runs}; n += 1) run(system.build(system.generate(${seed} + n)));`,
    'lock.test.ts': `import { gate } from 'lockstep/vitest';
      import system from './lock.ts';
      gate('the lock', system, { runs: ${runs} });`,
    'cluster.test.ts': `import { documentedProperties, gate } from 'lockstep/vitest';
      import { test } from 'vitest';
      test('the cluster', { timeout: 0 }, () => gate(documentedProperties({ runs: ${3 * scale} })));`,
  });
  const vitest = `LOCKSTEP_GATE_SEED=${seed} node_modules/.bin/vitest run --dir . `;
  return [
    { name: 'cluster: campaign', command: cluster },
    { name: 'cluster: campaign --report', command: `${cluster} --report`, plain: cluster },
    { name: 'cluster: campaign --coverage', command: `${cluster} --coverage`, plain: cluster },
    { name: 'cluster: gate', command: `${vitest} cluster.test.ts`, plain: cluster },
    { name: 'protocol: campaign', command: protocol },
    { name: 'protocol: gate', command: `${vitest} lock.test.ts`, plain: protocol },
    {
      name: 'protocol: library',
      before: `node_modules/.bin/esbuild library.ts --bundle --format=esm --packages=external --outfile=${runs}.js`,
      command: `node ${runs}.js`,
      plain: protocol,
    },
  ].map((wait) => ({ ...wait, files }));
}

function waitsOfHistories(seed: number, scale: number): Wait[] {
  const valid = { operations: 10_000 * scale, clients: 10, keys: 10, values: 5, unknown: 0, broken: false };
  const loads: readonly HistoryLoad[] = [
    { ...valid, name: 'valid' },
    { ...valid, name: 'broken', broken: true },
    { ...valid, name: 'valid, unknown outcomes', unknown: 1 },
    { ...valid, name: 'broken, unknown outcomes', unknown: 1, broken: true },
    { ...valid, name: 'valid, one key', keys: 1 },
  ];
  return loads.map((load, index) => {
    const file = `history-${index}-${scale}.jsonl`;
    return {
      name: `check-history: ${load.name}`,
      files: () => ({ [file]: historyFile(historyOf(load, seed)) }),
      command: `${LOCKSTEP} check-history ${file} --model cas-register`,
      plain: `./porcupine ${file}`,
    };
  });
}

function seedsFrom(first: number, count: number): string {
  return `${first}..${first + count - 1}`;
}

const GO_TEST = `package waits

import (
	"sync"
	"testing"
)

func TestPool(t *testing.T) {
	jobs, sum := make(chan int), 0
	var lock sync.Mutex
	var workers sync.WaitGroup
	for range 4 {
		workers.Go(func() {
			for job := range jobs {
				lock.Lock()
				sum += job
				lock.Unlock()
			}
		})
	}
	for job := range 1000 {
		jobs <- job
	}
	close(jobs)
	workers.Wait()
	if sum != 499500 {
		t.Fatal(sum)
	}
}
`;
