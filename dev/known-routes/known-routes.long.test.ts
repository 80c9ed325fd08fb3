import { expect, it } from 'vitest';
import { checked } from '../../extensions/check/testing/projects.ts';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import routes from './routes.json' with { type: 'json' };

/** The wrong routes for which `check` reports no major finding. */
const KNOWN_MISSES: readonly string[] = [];

/** The correct routes for which `check` reports a major finding. */
const KNOWN_FALSE_ALARMS: readonly string[] = [];

/** The check may use its whole budget of 30 minutes, and then has to reproduce its findings. */
const TIMEOUT_MS = 40 * 60_000;

/** Returns a route as `check` writes it, with `:id` for every parameter. */
const normalized = (route: string): string => route.replaceAll(/:\w+/g, ':id');

/** Returns the route in the id of a finding, such as `race POST /orders (items)`. */
function routeOf(id: string): string {
  const route = id.split(' ').slice(1, 3).join(' ');
  // `check` does not recognize the slug in this path as a parameter.
  return route === 'PUT /workspaces/design' ? 'PUT /workspaces/:id' : route;
}

const routesThatAre = (verdict: string): string[] =>
  routes.filter((entry) => entry.verdict === verdict).map(({ route }) => route);

it('reports major findings for the wrong routes, and for no others', { timeout: TIMEOUT_MS }, async () => {
  const wrong = routesThatAre('wrong');
  expect(wrong).toHaveLength(20);
  expect(routesThatAre('correct')).toHaveLength(20);

  const { code, findings } = await checked(
    import.meta.dirname,
    '--system',
    `${import.meta.dirname}/system.ts`,
    '--out',
    temporaryProject({}),
    '--for',
    '30m',
  );

  const expected = [...wrong.filter((route) => !KNOWN_MISSES.includes(route)), ...KNOWN_FALSE_ALARMS];
  expect(new Set(findings.map(({ id }) => routeOf(id)))).toEqual(new Set(expected.map(normalized)));
  expect(code).toBe(1);
});
