/** The properties that the operator checks, by id. The *wanted* cluster is that of the latest founding or recovery. */
export const CHECKS = {
  'acknowledged-is-kept': 'The wanted cluster loses no write that it has acknowledged.',
  'failed-stays-failed':
    'A command that was reported as failed takes effect in no cluster, and with no version.',
  'recovery-asks-first':
    'A recovery or restore does not begin to serve beside a rival, or beside a working old cluster that it has not named.',
  'majority-serves':
    'A new or recovered cluster serves, and one that has served keeps serving until the operator stops a machine, and after the loss of one of three.',
  'halts-only-with-cause':
    'A member of the wanted cluster halts only if it is an older copy, has been removed, or has founded it alone.',
  'older-copy-halts': 'An older copy of a folder halts if it starts while its member serves.',
  'replaced-cluster-stops': 'A member that reaches the recovery which has replaced its cluster halts.',
  'second-cluster-stops':
    'A member starts a second cluster only if it is not told to join, and stops once its serving cluster reaches it.',
  'duplicate-displaces-nobody': 'A member keeps serving while a second process starts with its certificate.',
} as const;

/** What the operator reports to the system's monitor. */
export type Observation =
  | { readonly kind: 'checked'; readonly id: keyof typeof CHECKS; readonly problem: string | null }
  /** A check of the service is exempt, because the wanted cluster's lone founder has yielded to a cluster that serves. */
  | { readonly kind: 'yielded'; readonly id: keyof typeof CHECKS }
  | { readonly kind: 'finished' };
