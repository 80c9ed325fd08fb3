/** The output of `npm run bench -- --json`. Its figures are medians of several rounds. */
export interface BenchmarkReport {
  readonly schema: 1;
  /** Deliveries per second of the null protocol, the baseline for all other figures. */
  readonly nullEventsPerSecond: number;
  readonly loads: readonly LoadReport[];
  /**
   * The speed of idle clusters of complete controllers, with the OpenZiti articles' settings and all
   * properties checked.
   */
  readonly controllers: readonly ControllersReport[];
  /** The cost per event for each cluster size, in an idle cluster with all properties checked. */
  readonly scaling: readonly { readonly nodes: number; readonly nsPerEvent: number }[];
  /** The heap in use after a garbage collection, with all properties checked and tracing off. */
  readonly memory: readonly { readonly virtualMinutes: number; readonly heapMb: number }[];
}

/** The name of a load: idle, or the number of proposals per second. */
export type LoadName = 'rest' | '1/s' | '10/s';

/** The speed under one load, without properties (`bare`) and with all of them (`checked`). */
interface LoadReport {
  readonly name: LoadName;
  readonly bare: Speed;
  readonly checked: Speed;
}

/** The speed of a cluster with a given number of controllers. */
interface ControllersReport {
  readonly nodes: number;
  /** Seconds of virtual time for each second of real time. */
  readonly virtualPerReal: number;
  readonly eventsPerSecond: number;
}

/** The speed of a simulation. */
export interface Speed {
  /** Messages delivered between members per second of real time. */
  readonly messagesPerSecond: number;
  /** Events of any kind for each second of real time. */
  readonly eventsPerSecond: number;
  /** Seconds of virtual time for each second of real time. */
  readonly virtualPerReal: number;
}
