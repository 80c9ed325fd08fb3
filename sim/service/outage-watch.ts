import { moment } from '../clock/duration.ts';
import type { Micros } from '../clock/micros.ts';
import type { OutageFault } from '../results/outage.ts';
import { isOpen, outagesIn } from './client-waits.ts';
import type { FaultPeriod } from './fault-periods.ts';
import type { ObjectiveReport, ObjectiveWatch } from './objective-report.ts';
import { faultBefore, formatOutageFault } from './outage-fault.ts';
import type { ClientWait } from '../results/client-wait.ts';

/** Whether there is ever a time of that length in which nobody is served: reported as soon as it has lasted so long. */
export class OutageWatch implements ObjectiveWatch {
  private readonly report: ObjectiveReport;
  private readonly longest: Micros;
  private readonly faults: readonly FaultPeriod[];
  /** The last that was served, and those that have asked since: whether there is an outage now follows from them. */
  private recent: ClientWait[] = [];
  /** No outage that lasts can have begun before. */
  private earliest: Micros = 0;
  /** When to look for one; Infinity: nobody waits. */
  private dueAt = Infinity;

  /** `faults`: the list of the run's faults, which grows as the run continues. */
  constructor(report: ObjectiveReport, longest: Micros, faults: readonly FaultPeriod[]) {
    this.faults = faults;
    this.report = report;
    this.longest = longest;
  }

  began(wait: ClientWait): void {
    this.report.exercise();
    if (this.recent.length === 0) this.earliest = wait.from;
    this.recent.push(wait);
    this.lookAt(wait.from + this.longest);
  }

  ended(wait: ClientWait): void {
    const { now } = this.report;
    if (wait.isServed) {
      // Who still waits, though others have asked later and are served, waits for something that is lost: that is no outage.
      this.recent = [wait, ...this.recent.filter((each) => isOpen(each) && each.from >= wait.from)];
      this.earliest = now;
    } else if (now - this.earliest >= this.longest) {
      // Only a refusal shows that the time before the request was a bad one, too.
      this.look();
    }
  }

  onWake(): void {
    if (this.report.now < this.dueAt) return;
    this.dueAt = Infinity;
    this.look();
  }

  private lookAt(at: Micros): void {
    if (at >= this.dueAt) return;
    this.dueAt = at;
    this.report.wakeAt(at);
  }

  private look(): void {
    const { report, longest } = this;
    const { now } = report;
    this.recent = this.recent.filter((wait) => report.waits.has(wait));
    // Who waits may be served yet: then the time before it asked was not a bad one.
    const waits = this.recent.map((wait) => (isOpen(wait) ? { ...wait, isServed: true } : wait));
    const outage = outagesIn(waits, now + 1).at(-1);
    const from = outage !== undefined && outage.until >= now ? outage.from : now;
    if (now - from >= longest) {
      const unserved = this.recent.filter(({ isServed, until }) => !isServed && until > from);
      report.miss(unserved, from, {
        message: 'An outage lasted too long.',
        expected: `some client is served within ${longest} µs`,
        seen: `no client for ${now - from} µs, from ${moment(from)}: ${report.namesOf(unserved)} waited${formatFault(faultBefore({ from, until: now }, this.faults))}`,
      });
    } else if (this.recent.some(isOpen)) this.lookAt(from + longest);
  }
}

function formatFault(fault: OutageFault | undefined): string {
  if (fault === undefined) return '';
  const name = formatOutageFault(fault);
  return fault.outlastedBy === 0
    ? `, during a fault: ${name}`
    : `, for ${fault.outlastedBy} µs after the last fault had ended: ${name}`;
}
