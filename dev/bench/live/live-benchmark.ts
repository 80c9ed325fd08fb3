import { spawnSync } from 'node:child_process';
import { grouped } from '../performance-budget.ts';
import { startEtcd, startStore } from './service.ts';
import type { Service } from './service.ts';
import { FEW_KEYS, SMALL_VALUE, figuresOf, fill, servedBy } from './write-load.ts';
import type { Served, WriteFigures } from './write-load.ts';

const MAX_CLIENTS = 128;
const CLIENTS = [1, 16, MAX_CLIENTS];

/** How much is measured. */
export interface LiveSize {
  /** The keys of the filled stores. etcd gets only the first size. */
  readonly keys: readonly number[];
  /** Of one turn. A quarter of that goes before it, and does not count. */
  readonly seconds: number;
}

/** A measurement: four to five minutes with five rounds. */
export const FULL_LIVE: LiveSize = { keys: [100_000, 1_000_000], seconds: 2 };

/** A look. */
export const QUICK_LIVE: LiveSize = { keys: [1_000, 10_000], seconds: 0.5 };

/** How many writes a service acknowledges, and how long they take. */
export interface LiveSample extends WriteFigures {
  readonly service: string;
  /** How many the store was filled with. */
  readonly keys: number;
  readonly clients: number;
  /** `perSecond` divided by that of the same service with an empty store. */
  readonly shareOfEmpty: number;
}

interface Store {
  readonly service: string;
  readonly keys: number;
  readonly running: Service;
  readonly turns: (Served & { readonly clients: number })[];
}

/**
 * Fills stores of three members on this machine, and those of etcd if that is installed. Then clients write to them in turns,
 * so that what else the machine does touches all alike. The figures are those of all rounds together.
 */
export async function liveSamples(
  rounds: number,
  { keys: sizes, seconds }: LiveSize,
  tell: (what: string) => void,
): Promise<readonly LiveSample[]> {
  const wanted = [0, ...sizes].map((keys) => ({ service: 'lockstep/raft', keys, start: startStore }));
  if (spawnSync('etcd', ['--version']).status === 0)
    wanted.push(...[0, ...sizes.slice(0, 1)].map((keys) => ({ service: 'etcd', keys, start: startEtcd })));
  else tell('etcd is not on PATH, and is left out');
  const stores: Store[] = [];
  try {
    for (const { service, keys, start } of wanted) {
      tell(`${service} with ${grouped(keys)} keys`);
      const store = { service, keys, running: await start(), turns: [] };
      stores.push(store);
      // Either way, the engine has compiled the code of a write before the first turn.
      if (keys === 0) await turn(store, MAX_CLIENTS, seconds);
      else await fill(await store.running.connect(MAX_CLIENTS), keys, () => SMALL_VALUE);
    }
    for (let round = 0; round < rounds; round += 1) {
      tell(`round ${String(round + 1)} of ${String(rounds)}`);
      // What a store still does after its turn does not always slow the same other one.
      const order = round % 2 === 0 ? stores : [...stores].reverse();
      for (const clients of CLIENTS)
        for (const store of order) store.turns.push({ clients, ...(await turn(store, clients, seconds)) });
    }
  } finally {
    await Promise.all(stores.map(({ running }) => running.stop()));
  }
  return stores.flatMap((store) => CLIENTS.map((clients) => sampleOf(stores, store, clients)));
}

async function turn({ running, keys }: Store, clients: number, seconds: number): Promise<Served> {
  const among = { first: 0, count: keys === 0 ? FEW_KEYS : keys };
  return servedBy(await running.connect(clients), among, 250 * seconds, (passed) => passed >= seconds);
}

function sampleOf(stores: readonly Store[], store: Store, clients: number): LiveSample {
  const { service, keys } = store;
  const of = ({ turns }: Store): WriteFigures => figuresOf(turns.filter((each) => each.clients === clients));
  const figures = of(store);
  const empty = stores.find((other) => other.service === service && other.keys === 0) ?? store;
  return { service, keys, clients, ...figures, shareOfEmpty: figures.perSecond / of(empty).perSecond };
}

/** The same for people: the stores side by side for each number of clients. */
export function liveTable(samples: readonly LiveSample[]): string {
  const line = (service: string, ...cells: readonly string[]): string =>
    service.padEnd(13) + cells.map((cell) => cell.padStart(11)).join('');
  const blocks = CLIENTS.map((clients) =>
    samples
      .filter((sample) => sample.clients === clients)
      .map((sample) =>
        line(
          sample.service,
          ...[clients, sample.keys, sample.perSecond].map(grouped),
          `${(100 * sample.shareOfEmpty).toFixed(0)} %`,
          ...[sample.medianMs, sample.p99Ms, sample.longestMs].map((ms) => `${ms.toFixed(1)} ms`),
          grouped(sample.refused),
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
