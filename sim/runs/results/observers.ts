import { mergeClaims } from '../../checks/property/claim.ts';
import type { Claim, Finding } from '../../checks/property/claim.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { RunResult } from '../../world/spec/run-spec.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { RunFindings, RunObserver } from './system-run.ts';

/** A monitor that checks no property, and returns its findings after the run. */
interface Finder extends Monitor<ProcessTypes> {
  found(result: RunResult): readonly Finding[];
}

/** Returns the observer whose findings are those of one monitor. */
export function findingsObserver(
  create: (view: WorldView<ProcessTypes>) => Finder | undefined,
): RunObserver<ProcessTypes> {
  let finder: Finder | undefined;
  return {
    watches: [(view) => (finder = create(view)) ?? {}],
    findings(result) {
      const findings = finder?.found(result) ?? [];
      return findings.length === 0 ? {} : { findings };
    },
  };
}

/** Combines observers into one. Their warnings become findings, and of their other fields the last one counts. */
export function allObservers<T extends ProcessTypes>(observers: readonly RunObserver<T>[]): RunObserver<T> {
  return {
    watches: observers.flatMap(({ watches }) => watches),
    findings(result) {
      let all: RunFindings = {};
      const [plain, claimed]: [Finding[], Claim[]] = [[], []];
      for (const observer of observers) {
        const { findings = [], claims = [], counts, ...others } = observer.findings(result, plain);
        all = { ...all, ...others, ...(counts && { counts: { ...all.counts, ...counts } }) };
        plain.push(...findings);
        claimed.push(...claims);
      }
      // A violation ends a run early, so such a run only reports what it has met.
      const merged = mergeClaims(claimed).filter(({ isMet }) => isMet === true || result.violation === null);
      const claims = merged.filter(({ severity, isMet }) => severity !== undefined || isMet === true);
      const findings = [...merged.filter((each) => !claims.includes(each)), ...plain];
      return { ...all, ...(claims.length > 0 && { claims }), ...(findings.length > 0 && { findings }) };
    },
  };
}
