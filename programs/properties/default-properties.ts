import type { PropertyWithWorkload } from '../../sim/index.ts';
import { isFetch } from '../runtime/requests/requests.ts';
import { answersInTheEnd } from './ready-made/answers-in-the-end.ts';
import { noLeaks } from './ready-made/no-leaks.ts';
import { noServerErrors } from './ready-made/no-server-errors.ts';

/** The properties of a system of programs that states none, as far as they apply to it. */
export function defaultProperties(system: {
  readonly requests: readonly unknown[];
  readonly hasDatabase: boolean;
}): readonly PropertyWithWorkload[] {
  const { requests, hasDatabase } = system;
  return [
    ...(requests.some(isFetch) ? [noServerErrors()] : []),
    // A leak comes first, because it is the cause where requests fail as well.
    ...(hasDatabase ? [noLeaks()] : []),
    ...(requests.length > 0 ? [answersInTheEnd()] : []),
  ];
}
