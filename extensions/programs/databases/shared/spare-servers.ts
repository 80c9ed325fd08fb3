/**
 * How long a spare server waits for a run before it is ended, in milliseconds of real time. Only runs that
 * follow each other within this time get one.
 */
const MAX_WAIT_MS = 3000;

/**
 * Starts the server of the next run while the current one is in progress, which hides its start-up on a machine with a free core. A
 * server's clock stands still until its run sets it, so the run is the same.
 */
export class SpareServers<Data, Server extends { end(): void }> {
  private readonly launch: (data: Data) => Server;
  /**
   * The spare server, if any, and its expiry timer, for each data directory that a recent run has started
   * from.
   */
  private readonly recent = new Map<
    Data,
    { readonly spare: Server | null; readonly timer: NodeJS.Timeout }
  >();

  constructor(launch: (data: Data) => Server) {
    this.launch = launch;
  }

  /** Returns an unused server for the given data. It may still be starting. */
  take(data: Data): Server {
    const before = this.recent.get(data);
    clearTimeout(before?.timer);
    const server = before?.spare ?? this.launch(data);
    // A single or slow run would pay for a spare server without using it.
    const spare = before === undefined ? null : this.launch(data);
    const timer = setTimeout(() => {
      this.recent.delete(data);
      spare?.end();
    }, MAX_WAIT_MS).unref();
    this.recent.set(data, { spare, timer });
    return server;
  }
}
