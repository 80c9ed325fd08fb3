/** Detects statements that run concurrently on different connections, whose order real time would decide. */
export class RunningStatements {
  private readonly clients = new Set<object>();
  private hasOverlap = false;

  get wereConcurrent(): boolean {
    return this.hasOverlap;
  }

  get isRunning(): boolean {
    return this.clients.size > 0;
  }

  start(client: object): void {
    this.clients.add(client);
    this.hasOverlap ||= this.clients.size > 1;
  }

  end(client: object): void {
    this.clients.delete(client);
  }
}
