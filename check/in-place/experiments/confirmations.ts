import { relative } from 'node:path';
import type { Probe } from '../../experiment/probes/probe.ts';
import { runProbe } from '../../experiment/probes/run-probe.ts';
import type { CheckFinding } from '../../experiment/verdict/finding.ts';
import type { ReportedFinding } from '../../check-report.ts';
import { reported } from '../../search/results.ts';
import type { InPlaceLab } from './in-place-lab.ts';

/** So many examples of a finding are tried. */
const MAX_ATTEMPTS = 2;
/** The search for source lines slows the service down. */
const TIME_FACTOR = 5;

/** The finding itself if it is major, or else the major one that it becomes if a table turns out to be read. */
const majorFormOf = (finding: CheckFinding): CheckFinding | undefined =>
  finding.harm > 0 ? finding : finding.ifRead?.finding;

/** Runs the probe of each major finding a second time, with generous timeouts and with source lines. */
export class Confirmations {
  readonly confirmed = new Map<string, ReportedFinding>();
  private readonly attempts = new Map<string, number>();
  private readonly directory: string;

  /** Source lines are shown relative to `directory`. */
  constructor(directory: string) {
    this.directory = directory;
  }

  /** Whether a finding needs no further example. */
  isSettled(id: string): boolean {
    return this.confirmed.has(id) || (this.attempts.get(id) ?? 0) >= MAX_ATTEMPTS;
  }

  /** `isWanted` selects the ids that are worth a second run. */
  async confirm(
    lab: InPlaceLab,
    probe: Probe,
    candidate: CheckFinding,
    isWanted: (id: string) => boolean,
  ): Promise<void> {
    const { id, trigger = null } = majorFormOf(candidate) ?? {};
    if (id === undefined || this.isSettled(id) || !isWanted(id)) return;
    this.attempts.set(id, (this.attempts.get(id) ?? 0) + 1);
    const { silence, aftermath } = probe.timing;
    const timing = { silence: TIME_FACTOR * silence, aftermath: TIME_FACTOR * aftermath };
    const found = (again: CheckFinding): boolean => {
      const finding = majorFormOf(again);
      if (finding?.id !== id) return true;
      const calls = finding.calls.map((call) => ({
        ...call,
        source: call.source && relative(this.directory, call.source),
      }));
      this.confirmed.set(id, reported({ finding: { ...finding, calls }, probe }));
      return false;
    };
    const known = [...this.confirmed.keys()].filter((each) => !each.startsWith('crash '));
    lab.isConfirming = true;
    try {
      await runProbe(
        lab,
        { ...probe, timing, ...(trigger !== null && { first: trigger }) },
        { found, known, wantsSources: true },
      );
    } finally {
      lab.isConfirming = false;
    }
  }
}
