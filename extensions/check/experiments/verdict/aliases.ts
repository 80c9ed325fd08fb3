import { routeNameOf } from '../probes/probe.ts';
import type { Difference } from './differences.ts';
import type { Evidence } from './evidence.ts';
import type { CheckFinding, FindingKind } from './finding.ts';

/** Gives a finding the names that the framework's router has for its routes. Its id stays as it is. */
export function withDeclaredRoutes(finding: CheckFinding, { A, B }: Evidence['subjects']): CheckFinding {
  const { id, kind, isIdle } = finding;
  if (isIdle === true) return finding;
  const title = (finding.title === A.route ? [A] : [A, B]).map(routeNameOf).join(' and ');
  const named = [A, B].find(({ route }) => `${id} (`.startsWith(`${kind} ${route} (`));
  const alias = named === undefined ? id : id.replace(named.route, () => routeNameOf(named));
  return { ...(alias !== id && { alias }), ...finding, title };
}

/** Names a finding without its route if only a middleware's writes differ, so that all routes share it. */
export function middlewareAlias(
  kind: FindingKind,
  differences: readonly Difference[],
  isMiddleware: (difference: Difference) => boolean,
): Pick<CheckFinding, 'alias'> {
  const [first] = differences;
  return first !== undefined && differences.every(isMiddleware)
    ? { alias: `${kind} middleware (${first.table})` }
    : {};
}
