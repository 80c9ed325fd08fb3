/** The steps of a join, in order. */
export const STEPS = ['network', 'state', 'consistency', 'reservation', 'entry', 'binding'] as const;

/** The name of a step of a join. */
export type JoinStep = (typeof STEPS)[number];
