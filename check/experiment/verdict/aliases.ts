import { routeNameOf } from '../probes/probe.ts';
import type { Evidence } from './evidence.ts';
import type { CheckFinding } from './finding.ts';

/** Gives a finding the names that the framework's router has for its routes. Its id stays as it is. */
export function withDeclaredRoutes(finding: CheckFinding, { A, B }: Evidence['subjects']): CheckFinding {
  const { id, kind } = finding;
  const title = (finding.title === A.route ? [A] : [A, B]).map(routeNameOf).join(' and ');
  const named = [A, B].find(({ route }) => `${id} (`.startsWith(`${kind} ${route} (`));
  const alias = named === undefined ? id : id.replace(named.route, () => routeNameOf(named));
  return { ...(alias !== id && { alias }), ...finding, title };
}
