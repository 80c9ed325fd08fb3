import { spawnSync } from 'node:child_process';
import { formatInteger } from '../performance-budget.ts';
import { startEtcd, startStore } from './service.ts';
import type { Service } from './service.ts';
import { FEW_KEYS, SMALL_VALUE, figuresOf, fill, runWriteLoad } from './write-load.ts';
import type { LoadResult, WriteFigures } from './write-load.ts';

const MAX_CLIENTS = 128;
const CLIENTS = [1, 16, MAX_CLIENTS];

/** The store sizes and the measurement length of the live benchmark. */
export interface LiveSize {
  /** The number of keys in each pre-filled store. etcd is measured only with the first size. */
  readonly keys: readonly number[];
  /** The length of one measurement in seconds. A warm-up of a quarter of that precedes it. */
  readonly seconds: number;
}

/** The size of a full benchmark, which takes four to five minutes with five rounds. */
export const FULL_LIVE: LiveSize = { keys: [100_000, 1_000_000], seconds: 2 };

/** The size of a benchmark with `--quick`. */
export const QUICK_LIVE: LiveSize = { keys: [1_000, 10_000], seconds: 0.5 };

/** The write throughput and latency of one service, for one store size and number of clients. */
export interface LiveSample extends WriteFigures {
  readonly service: string;
  /** The number of keys with which the store was filled. */
  readonly keys: number;
  readonly clients: number;
  /** `perSecond` divided by that of the same service with an empty store. */
  readonly shareOfEmpty: number;
}

interface Store {
  readonly service: string;
  readonly keys: number;
  readonly running: Service;
  readonly turns: (LoadResult & { readonly clients: number })[];
}

/**
 * Fills three-member stores on this machine, and etcd clusters if etcd is installed. Clients then write to
 * the stores in rotation, so that background load affects all equally. The figures combine all rounds.
 */
export async function liveSamples(
  rounds: number,
  { keys: sizes, seconds }: LiveSize,
  log: (what: string) => void,
): Promise<readonly LiveSample[]> {
  const wanted = [0, ...sizes].map((keys) => ({ service: 'lockstep/raft', keys, start: startStore }));
  if (spawnSync('etcd', ['--version']).status === 0)
    wanted.push(...[0, ...sizes.slice(0, 1)].map((keys) => ({ service: 'etcd', keys, start: startEtcd })));
  else log('etcd is not on PATH, and is left out');
  const stores: Store[] = [];
  try {
    for (const { service, keys, start } of wanted) {
      log(`${service} with ${formatInteger(keys)} keys`);
      const store = { service, keys, running: await start(), turns: [] };
      stores.push(store);
      // Both branches warm up the write path before the first measurement.
      if (keys === 0) await turn(store, MAX_CLIENTS, seconds);
      else await fill(await store.running.connect(MAX_CLIENTS), keys, () => SMALL_VALUE);
    }
    for (let round = 0; round < rounds; round += 1) {
      log(`round ${String(round + 1)} of ${String(rounds)}`);
      // Alternate the order, so that a store's background work does not always slow the same neighbour.
      const order = round % 2 === 0 ? stores : [...stores].reverse();
      for (const clients of CLIENTS)
        for (const store of order) store.turns.push({ clients, ...(await turn(store, clients, seconds)) });
    }
  } finally {
    await Promise.all(stores.map(({ running }) => running.stop()));
  }
  return stores.flatMap((store) => CLIENTS.map((clients) => sampleOf(stores, store, clients)));
}

async function turn({ running, keys }: Store, clients: number, seconds: number): Promise<LoadResult> {
  const among = { first: 0, count: keys === 0 ? FEW_KEYS : keys };
  return runWriteLoad(await running.connect(clients), among, 250 * seconds, (passed) => passed >= seconds);
}

function sampleOf(stores: readonly Store[], store: Store, clients: number): LiveSample {
  const { service, keys } = store;
  const of = ({ turns }: Store): WriteFigures => figuresOf(turns.filter((each) => each.clients === clients));
  const figures = of(store);
  const empty = stores.find((other) => other.service === service && other.keys === 0) ?? store;
  return { service, keys, clients, ...figures, shareOfEmpty: figures.perSecond / of(empty).perSecond };
}

/** Formats the live samples as a text table, grouped by the number of clients. */
export function liveTable(samples: readonly LiveSample[]): string {
  const line = (service: string, ...cells: readonly string[]): string =>
    service.padEnd(13) + cells.map((cell) => cell.padStart(11)).join('');
  const blocks = CLIENTS.map((clients) =>
    samples
      .filter((sample) => sample.clients === clients)
      .map((sample) =>
        line(
          sample.service,
          ...[clients, sample.keys, sample.perSecond].map(formatInteger),
          `${(100 * sample.shareOfEmpty).toFixed(0)} %`,
          ...[sample.medianMs, sample.p99Ms, sample.longestMs].map((ms) => `${ms.toFixed(1)} ms`),
          formatInteger(sample.refused),
        ),
      )
      .join('\n'),
  );
  const head = line(
    'Service',
    'clients',
    'keys',
    'writes/s',
    'of empty',
    'median',
    'p99',
    'longest',
    'refused',
  );
  return `${head}\n${blocks.join('\n\n')}`;
}
