import { OrderSearch, SearchWorker, boundsOf, run, shortened, wordsWithin } from '../../index.ts';
import type {
  DefinedSystem,
  EventOrder,
  NamedProcess,
  RunResult,
  SearchBounds,
  SearchCourse,
  SearchProgress,
} from '../../index.ts';

/** What a test may set beside the bounds. */
export interface HereOptions extends Partial<Omit<SearchCourse, 'shortened'>> {
  readonly reduces?: boolean;
  /** For the states, and for what is kept of steps. */
  readonly bytes?: number;
  readonly cacheBytes?: number;
  /** It ends after so many. */
  readonly walks?: number;
  /** Whether all tasks of a round are done before the first result is taken, as by many threads. */
  readonly sideBySide?: boolean;
}

/** The run of an order of events. */
export function runInOrder(system: DefinedSystem, order: EventOrder): RunResult {
  return run(system.build({ ...system.generate(1), order }));
}

/** Searches in this thread, breadth first unless something else is said. */
export function searchHere(
  system: DefinedSystem,
  given: SearchBounds = {},
  options: HereOptions = {},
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
  const words = wordsWithin(bytes);
  const memory = { log: new Int32Array(words.log), table: new Int32Array(words.table) };
  const setup = { bounds: boundsOf(subject, given), seed: 1, reduces, memory, cacheBytes };
  const search = new OrderSearch(subject, setup, {
    ...{ strategy, depth },
    shortened: (order) => shortened({ ...input, order }, (each) => run(system.build(each)).violation),
  });
  const workers = [new SearchWorker(subject, setup), new SearchWorker(subject, setup)] as const;
  const goesOn = (): boolean => search.progress.walks < (options.walks ?? Infinity);
  for (let round = search.round(); goesOn() && round.length > 0; round = search.round()) {
    const early = options.sideBySide === true ? round.map((task, at) => workers[at % 2]?.answer(task)) : [];
    round.every((task, at) => search.take(task, early[at] ?? workers[0].answer(task)) && goesOn());
  }
  return { ...search.progress, reached: search.reached };
}

/** A process of a test, which says only what it has. */
export type Small<State, Message = never, Durable = State> = NamedProcess<{
  readonly State: State;
  readonly Durable: Durable;
  readonly Message: Message;
  readonly Request: unknown;
  readonly Response: unknown;
  readonly Note: never;
}>;
