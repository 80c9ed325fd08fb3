/** Runs that follow each other within this much real time get a spare server, which is ended if it waits for longer. */
const MAX_WAIT_MS = 3000;

/**
 * Starts the server of the next run while the current one is in progress, which hides its start-up on a machine with a free core. A
 * server's clock stands still until its run sets it, so the run is the same.
 */
export class SpareServers<Data, Server extends { end(): void }> {
  private readonly launch: (data: Data) => Server;
  /** For each of the data that a recent run has started from: its spare server, if it has one. */
  private readonly recent = new Map<
    Data,
    { readonly spare: Server | null; readonly timer: NodeJS.Timeout }
  >();

  constructor(launch: (data: Data) => Server) {
    this.launch = launch;
  }

  /** A server on these data that no run has used. It may still be starting. */
  take(data: Data): Server {
    const before = this.recent.get(data);
    clearTimeout(before?.timer);
    const server = before?.spare ?? this.launch(data);
    // A single run, or a slow one, would only pay for it.
    const spare = before === undefined ? null : this.launch(data);
    const timer = setTimeout(() => {
      this.recent.delete(data);
      spare?.end();
    }, MAX_WAIT_MS).unref();
    this.recent.set(data, { spare, timer });
    return server;
  }
}
