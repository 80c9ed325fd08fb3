import { OrderSearch, SearchWorker, boundsOf, run, shortened, wordsWithin } from '../../index.ts';
import type {
  DefinedSystem,
  EventOrder,
  NamedProcess,
  RunResult,
  SearchBounds,
  SearchParameters,
  SearchProgress,
} from '../../index.ts';

/** The options of a search in a test, apart from its bounds. */
export interface InThreadOptions extends Partial<Omit<SearchParameters, 'shortened'>> {
  readonly reduces?: boolean;
  /** The memory limits for the seen states and for the step cache. */
  readonly bytes?: number;
  readonly cacheBytes?: number;
  /** The number of random walks after which the search stops. */
  readonly walks?: number;
  /** Whether all tasks of a round run before the first result is merged, as they do with many threads. */
  readonly isParallel?: boolean;
}

/** Runs a system with an explicit order of events. */
export function runInOrder(system: DefinedSystem, order: EventOrder): RunResult {
  return run(system.build({ ...system.generate(1), order }));
}

/** Runs the model checker in the current thread. The default strategy is breadth first. */
export function searchInThread(
  system: DefinedSystem,
  given: SearchBounds = {},
  options: InThreadOptions = {},
): SearchProgress & Pick<OrderSearch, 'reached'> {
  const {
    reduces = true,
    bytes = 2 ** 23,
    cacheBytes = Infinity,
    strategy = 'breadth',
    depth = Infinity,
  } = options;
  const input = system.generate(1);
  const subject = system.searchSubject?.(input);
  if (subject === undefined) throw new Error('it cannot be searched');
  const lengths = wordsWithin(bytes);
  const memory = { log: new Int32Array(lengths.log), table: new Int32Array(lengths.table) };
  const setup = { bounds: boundsOf(subject, given), seed: 1, reduces, memory, cacheBytes };
  const search = new OrderSearch(subject, setup, {
    strategy,
    depth,
    shortened: (order) => shortened({ ...input, order }, (each) => run(system.build(each)).violation),
  });
  const workers = [new SearchWorker(subject, setup), new SearchWorker(subject, setup)] as const;
  const shouldContinue = (): boolean => search.progress.walks < (options.walks ?? Infinity);
  for (let round = search.round(); shouldContinue() && round.length > 0; round = search.round()) {
    const early = options.isParallel === true ? round.map((task, at) => workers[at % 2]?.answer(task)) : [];
    round.every((task, at) => search.take(task, early[at] ?? workers[0].answer(task)) && shouldContinue());
  }
  return { ...search.progress, reached: search.reached };
}

/** A process for tests, which needs only its state, message and durable types. */
export type TestProcess<State, Message = never, Durable = State> = NamedProcess<{
  readonly State: State;
  readonly Durable: Durable;
  readonly Message: Message;
  readonly Request: unknown;
  readonly Response: unknown;
  readonly Note: never;
}>;
