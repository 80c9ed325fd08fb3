import type { PropertyWithWorkload } from '../../../sim/index.ts';
import { isFetch } from '../runtime/requests/requests.ts';
import { answersInTheEnd } from './ready-made/answers-in-the-end.ts';
import { noLeaks } from './ready-made/no-leaks.ts';
import { noServerErrors } from './ready-made/no-server-errors.ts';

/** Returns the applicable default properties for a system of programs. */
export function defaultProperties(system: {
  readonly requests: readonly unknown[];
  readonly hasDatabase: boolean;
}): readonly PropertyWithWorkload[] {
  const { requests, hasDatabase } = system;
  return [
    ...(requests.some(isFetch) ? [noServerErrors()] : []),
    // Leaks are checked first, because a leak is the cause when requests fail as well.
    ...(hasDatabase ? [noLeaks()] : []),
    ...(requests.length > 0 ? [answersInTheEnd()] : []),
  ];
}
