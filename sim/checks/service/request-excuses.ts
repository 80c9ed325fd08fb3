import { defineExcuse } from '../property/excuse.ts';

/*
 * The only reasons for which an unserved request does not count as a failure of the system. An excused request still
 * counts among all requests, and against an objective.
 */

/** Faults took the majority away for so much of the wait that too little time was left. */
export const NO_MAJORITY = defineExcuse({ effect: 'exempt', cause: 'for lack of a majority' });

/** The run ended before the request's timeout. */
export const PENDING_AT_END = defineExcuse({ effect: 'exempt', cause: 'as still pending at the end' });
