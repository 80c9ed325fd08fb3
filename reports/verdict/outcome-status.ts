/** The status whose mark and colour each outcome gets. The HTML viewer uses it, so this file imports nothing. */
export const OUTCOME_STATUS = {
  passed: 'held',
  violated: 'violated',
  incomplete: 'undecided',
  vacuous: 'not-exercised',
  interrupted: 'not-exercised',
} as const;
