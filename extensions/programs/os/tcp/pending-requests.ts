const REQUEST = /^([A-Z]+ \S+) HTTP\/1\.[01]\r\n/;
const FINAL_RESPONSE = /^HTTP\/1\.[01] (?!1\d\d)\d{3}/;
/** Node's limit for the head of a request. Without one, each segment of other protocols would copy all before it. */
const MAX_LINE_LENGTH = 16_384;

/** Matches HTTP responses to their requests, for reports. Ambiguous cases are left unmatched. */
export class PendingRequests {
  /** The received requests that have no response yet. */
  private open: string[] = [];
  /** A partially received line. */
  private partialLine = '';

  /** Scans data from the client for a request line. */
  received(data: string): void {
    const line = this.partialLine + data;
    this.partialLine = line.length > MAX_LINE_LENGTH || line.includes('\r\n') ? '' : line;
    const request = (REQUEST.exec(line) ?? REQUEST.exec(data))?.[1];
    if (request !== undefined) this.open.push(request);
  }

  /** The request whose response begins with this data; undefined if it does not begin a response. */
  matchResponse(data: string): string | undefined {
    if (this.open.length === 0 || !FINAL_RESPONSE.test(data)) return undefined;
    if (this.open.length === 1) return this.open.pop();
    this.open = [];
    return undefined;
  }
}
