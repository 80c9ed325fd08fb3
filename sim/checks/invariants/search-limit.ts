import { defineExcuse } from '../property/excuse.ts';

/** The search for an order of the operations has run out of steps. */
export const SEARCH_LIMIT = defineExcuse({
  effect: 'undecided',
  cause: 'at the limit of the search for an order of the operations',
  remedy: 'To decide it, make the history shorter, as with --duration.',
});
