const REQUEST = /^([A-Z]+ \S+) HTTP\/1\.[01]\r\n/;
const LAST_RESPONSE = /^HTTP\/1\.[01] (?!1\d\d)\d{3}/;

/** Finds out which request a response answers, so that reports can say it. What is not certain is left out. */
export class PendingRequests {
  /** The requests that have come and are not answered yet. */
  private open: string[] = [];
  /** The beginning of a line that has come in part. */
  private begun = '';

  /** Data has come from the client. */
  received(data: string): void {
    const line = this.begun + data;
    this.begun = line.includes('\r\n') ? '' : line;
    const request = (REQUEST.exec(line) ?? REQUEST.exec(data))?.[1];
    if (request !== undefined) this.open.push(request);
  }

  /** The request that this data begins to answer; undefined if it does not begin a response. */
  answeredBy(data: string): string | undefined {
    if (this.open.length === 0 || !LAST_RESPONSE.test(data)) return undefined;
    if (this.open.length === 1) return this.open.pop();
    this.open = [];
    return undefined;
  }
}
