import type { MajorFinding, ReportedFinding } from '../check-report.ts';

type Finding = ReportedFinding | MajorFinding;

/**
 * Groups the findings that the text shows as one: those that share their cause, or have the same mechanism at the same
 * source lines.
 */
export function groupFindings<T extends Finding>(findings: readonly T[]): readonly (readonly [T, ...T[]])[] {
  const groups: [T, ...T[]][] = [];
  const byKey = new Map<string, T[]>();
  for (const finding of findings) {
    const keys = [causeOf(finding), linesOf(finding)].filter((key) => key !== null);
    const group = keys.map((key) => byKey.get(key)).find((each) => each !== undefined);
    const own: [T] = [finding];
    if (group === undefined) groups.push(own);
    else group.push(finding);
    for (const key of keys) if (!byKey.has(key)) byKey.set(key, group ?? own);
  }
  return groups;
}

function causeOf(finding: Finding): string | null {
  return 'causeIds' in finding ? (finding.causeIds[0] ?? null) : null;
}

/** Null unless all lines are known exactly. */
function linesOf({ defect, calls }: Finding): string | null {
  if (calls.length === 0 || calls.some(({ source, isApproximate }) => source === null || isApproximate))
    return null;
  const lines = new Set(calls.map(({ source, handler }) => `${source} ${handler}`));
  // A single line may be in a wrapper around the driver, through which all statements pass.
  const statements = lines.size > 1 ? [] : calls.map(({ text }) => text.replace(/'[^']*'|\d+/g, ''));
  return JSON.stringify([defect.mechanism, [...new Set([...lines, ...statements])].sort()]);
}
