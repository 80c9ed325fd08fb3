import type { PageLogs } from './page-data.ts';

/** The maximum number of log lines in a page, and of characters in each. The trace has all. */
export const MAX_LOG_LINES = 5_000;
const MAX_LENGTH = 2_000;

/** Keeps the latest log lines of a run for its HTML report. */
export class LogRecorder {
  private readonly lines: PageLogs['lines'][number][] = [];
  private total = 0;

  /** Records a line that was logged in an event. Does nothing for `undefined`. */
  add(event: number, line: string | undefined): void {
    if (line === undefined) return;
    this.total += 1;
    this.lines.push({ event, text: line.length > MAX_LENGTH ? `${line.slice(0, MAX_LENGTH)}…` : line });
    if (this.lines.length === 2 * MAX_LOG_LINES) this.lines.splice(0, MAX_LOG_LINES);
  }

  finish(): PageLogs {
    const lines = this.lines.slice(-MAX_LOG_LINES);
    return { lines, omitted: this.total - lines.length };
  }
}
