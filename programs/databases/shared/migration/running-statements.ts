/** Notices statements that run at the same time on different connections: real time decides their order. */
export class RunningStatements {
  private readonly clients = new Set<object>();
  private hasOverlap = false;

  get wereConcurrent(): boolean {
    return this.hasOverlap;
  }

  start(client: object): void {
    this.clients.add(client);
    this.hasOverlap ||= this.clients.size > 1;
  }

  end(client: object): void {
    this.clients.delete(client);
  }
}
