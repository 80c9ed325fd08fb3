import { program, runSystem } from '../../exports/index.ts';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, PropertyFamily } from '../../sim/index.ts';
import { MEGABYTE, heapInUse } from './heap.ts';
import { floorMicros } from './http-floor.ts';

/** The number of runs in a round. */
const RUNS = 50;

/** The number of initial runs that count as cold, because V8 is still compiling. */
const FIRST_RUNS = 40;

/** The speed and memory use of simulated ordinary programs. */
export interface ProgramSample {
  readonly runs: number;
  /**
   * Runs of 30 virtual seconds per second of CPU time, in the median round. `best` is that of the best round.
   */
  readonly perSecond: number;
  readonly best: number;
  /** The mean CPU time of a cold run in milliseconds, including its share of loading the programs. */
  readonly firstRunMs: number;
  /** The time per served request in the median round. */
  readonly request: { readonly cpuMicros: number; readonly realMicros: number };
  /** The CPU time of an in-memory request to Node's HTTP server, in microseconds. */
  readonly floorMicros: number;
  /** Megabytes of heap in use after the first round, and after the last. */
  readonly heapAfterFirst: number;
  readonly heapAfterLast: number;
  /**
   * The process's resident memory after the first round, in megabytes. It includes memory outside the heap.
   */
  readonly residentAfterFirst: number;
  readonly residentAfterLast: number;
  /** Samples of the resident memory in megabytes, each with the number of runs so far. */
  readonly residentAfter: readonly (readonly [runs: number, megabytes: number])[];
}

/** The number of resident memory samples during the benchmark. */
const MEMORY_SAMPLES = 4;

/** Returns a lock service with two clients, each of which sends a request every 150 ms. */
function lockService(...properties: PropertyFamily<ProcessTypes>[]): DefinedSystem {
  // The path is relative to the benchmark's bundle in `build/`.
  const file = (name: string): string => new URL(`../dev/bench/programs/${name}`, import.meta.url).href;
  return defineSystem({
    nodes: {
      server: program(file('lock-server.ts')),
      ann: program(file('lock-client.ts'), { args: ['ann'] }),
      bob: program(file('lock-client.ts'), { args: ['bob'] }),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0), ...properties],
    duration: 25 * SECOND,
    recovery: 5 * SECOND,
  });
}

/**
 * Returns the number of responses in a round's runs. It repeats the runs, so that counting does not affect
 * the timing.
 */
async function countResponses(round: number): Promise<number> {
  const responses = new Set<string>();
  let seed = 0;
  const onSend = (_from: number, _to: number, segment: unknown): void => {
    const {
      connection = '',
      at = 0,
      data = '',
    } = segment as { connection?: string; at?: number; data?: string };
    // A retransmitted response counts once.
    if (data.startsWith('HTTP/')) responses.add(`${seed} ${connection} ${at}`);
  };
  const system = lockService({
    name: 'answers',
    properties: [{ id: 'answers', sentence: 'Answers are counted.', requirements: [], kind: 'always' }],
    monitor: () => ({ onSend }),
  });
  for (seed = round * RUNS + 1; seed <= (round + 1) * RUNS; seed += 1) await runSystem(system, seed);
  return responses.size;
}

/** Runs the lock service in rounds with new seeds, and measures this process's CPU time and memory. */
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
    const quarter = Math.ceil(rounds / MEMORY_SAMPLES);
    if ((round + 1) % quarter === 0)
      residentAfter.push([(round + 1) * RUNS, process.memoryUsage.rss() / MEGABYTE]);
    // A full garbage collection discards V8's optimised code, which does not happen in a real campaign.
    // Collect only after the first and last rounds.
    if (round > 0 && round < rounds - 1) continue;
    heaps.push(heapInUse());
    resident.push(process.memoryUsage.rss() / MEGABYTE);
  }
  const sorted = rates.toSorted((a, b) => a - b);
  const perSecond = sorted[rounds >> 1] ?? 0;
  const middle = rates.indexOf(perSecond);
  const responses = await countResponses(middle);
  return {
    runs: rounds * RUNS,
    perSecond,
    firstRunMs,
    request: {
      cpuMicros: (RUNS * 1e6) / perSecond / responses,
      realMicros: ((realMs[middle] ?? 0) * 1000) / responses,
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

/** Formats the program sample as a text table. */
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
