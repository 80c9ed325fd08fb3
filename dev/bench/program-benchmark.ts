import { program, runSystem } from '../../exports/index.ts';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, PropertyFamily } from '../../sim/index.ts';
import { MEGABYTE, heapInUse } from './heap.ts';
import { floorMicros } from './http-floor.ts';

/** So many runs are measured together. */
const RUNS = 50;

/** So many are the first ones, in which Node still compiles. */
const FIRST_RUNS = 40;

/** How quickly ordinary programs run, and what is left of them in memory. */
export interface ProgramSample {
  readonly runs: number;
  /** Runs of 30 virtual seconds in a second of CPU time: the median of the rounds, and the best. */
  readonly perSecond: number;
  readonly best: number;
  /** Milliseconds of CPU time for one of the first runs, with its share of loading the programs. */
  readonly firstRunMs: number;
  /** The time of the median round, divided by the requests that its servers have answered. */
  readonly request: { readonly cpuMicros: number; readonly realMicros: number };
  /** CPU time for a request to Node's http server in memory. */
  readonly floorMicros: number;
  /** Megabytes of heap in use after the first round, and after the last. */
  readonly heapAfterFirst: number;
  readonly heapAfterLast: number;
  /** Megabytes of memory that the process has, then: also what Node keeps outside of the heap. */
  readonly residentAfterFirst: number;
  readonly residentAfterLast: number;
  /** The same on the way there, by the number of runs. */
  readonly residentAfter: readonly (readonly [runs: number, megabytes: number])[];
}

/** How often the memory is looked at on the way. */
const LOOKS = 4;

/** A lock service with two clients, each of which asks it for something every 150 ms. */
function lockService(...properties: PropertyFamily<ProcessTypes>[]): DefinedSystem {
  // The benchmark is bundled into a folder beside this one.
  const file = (name: string): string => new URL(`../dev/bench/programs/${name}`, import.meta.url).href;
  return defineSystem({
    nodes: {
      server: program(file('lock-server.ts')),
      ann: program(file('lock-client.ts'), { args: ['ann'] }),
      bob: program(file('lock-client.ts'), { args: ['bob'] }),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0), ...properties],
    chaos: 25 * SECOND,
    recovery: 5 * SECOND,
  });
}

/** How many requests are answered in the runs of a round. They are made once more for that, so that counting is not measured. */
async function answersIn(round: number): Promise<number> {
  const answers = new Set<string>();
  let seed = 0;
  const onSend = (_from: number, _to: number, segment: unknown): void => {
    const {
      connection = '',
      at = 0,
      data = '',
    } = segment as { connection?: string; at?: number; data?: string };
    // One that is sent again counts once.
    if (data.startsWith('HTTP/')) answers.add(`${seed} ${connection} ${at}`);
  };
  const system = lockService({
    name: 'answers',
    properties: [{ id: 'answers', sentence: 'Answers are counted.', requirements: [], kind: 'always' }],
    monitor: () => ({ onSend }),
  });
  for (seed = round * RUNS + 1; seed <= (round + 1) * RUNS; seed += 1) await runSystem(system, seed);
  return answers.size;
}

/** Runs the service with ever new seeds, in rounds, by the CPU time of this process. */
export async function programSample(rounds: number, cpuMs: () => number): Promise<ProgramSample> {
  const system = lockService();
  const rates: number[] = [];
  const realMs: number[] = [];
  let firstRunMs = 0;
  const heaps: number[] = [];
  const resident: number[] = [];
  const residentAfter: [number, number][] = [];
  for (let round = 0; round < rounds; round += 1) {
    const [start, realStart] = [cpuMs(), performance.now()];
    for (let run = 1; run <= RUNS; run += 1) {
      await runSystem(system, round * RUNS + run);
      if (round === 0 && run === FIRST_RUNS) firstRunMs = (cpuMs() - start) / FIRST_RUNS;
    }
    realMs.push(performance.now() - realStart);
    rates.push((RUNS * 1000) / (cpuMs() - start));
    const quarter = Math.ceil(rounds / LOOKS);
    if ((round + 1) % quarter === 0)
      residentAfter.push([(round + 1) * RUNS, process.memoryUsage.rss() / MEGABYTE]);
    // To collect all garbage between two runs makes V8 forget what it has compiled for them, as no real campaign does.
    if (round > 0 && round < rounds - 1) continue;
    heaps.push(heapInUse());
    resident.push(process.memoryUsage.rss() / MEGABYTE);
  }
  const sorted = rates.toSorted((a, b) => a - b);
  const perSecond = sorted[rounds >> 1] ?? 0;
  const middle = rates.indexOf(perSecond);
  const answers = await answersIn(middle);
  return {
    runs: rounds * RUNS,
    perSecond,
    firstRunMs,
    request: {
      cpuMicros: (RUNS * 1e6) / perSecond / answers,
      realMicros: ((realMs[middle] ?? 0) * 1000) / answers,
    },
    floorMicros: await floorMicros(cpuMs),
    best: sorted.at(-1) ?? 0,
    heapAfterFirst: heaps[0] ?? 0,
    heapAfterLast: heaps.at(-1) ?? 0,
    residentAfterFirst: resident[0] ?? 0,
    residentAfterLast: resident.at(-1) ?? 0,
    residentAfter,
  };
}

/** The same for people. */
export function programTable(sample: ProgramSample): string {
  const { runs, perSecond, best, firstRunMs, request, floorMicros: floor } = sample;
  const afterFirst = `after the first ${RUNS} runs`;
  return [
    `A lock service of ordinary programs, ${runs} runs of 30 virtual seconds`,
    `  runs per second of CPU time  ${perSecond.toFixed(1)} (best ${best.toFixed(1)})`,
    `  one of the first ${FIRST_RUNS} runs     ${firstRunMs.toFixed(0)} ms, ${((firstRunMs * perSecond) / 1000).toFixed(1)} × a later one`,
    `  a request                    ${request.cpuMicros.toFixed(0)} µs, ${(request.cpuMicros / floor).toFixed(1)} × Node's http server in memory (${floor.toFixed(1)} µs)`,
    `  heap in use                  ${sample.heapAfterFirst.toFixed(1)} MB ${afterFirst}, ${sample.heapAfterLast.toFixed(1)} MB at the end`,
    `  resident memory              ${sample.residentAfterFirst.toFixed(0)} MB ${afterFirst}, ${sample.residentAfter.map(([after, megabytes]) => `${megabytes.toFixed(0)} after ${after}`).join(', ')}`,
  ].join('\n');
}
