import { expect, it } from 'vitest';
import { openScenario } from '../../scenarios/runs/generate/testing/open-scenario.ts';
import { uncheckedFields } from './testing/unchecked-fields.ts';

/** The fields that no property compares with the truth in every case, each with the reason. Seeds may lack that case. */
const UNCHECKED = {
  'log hints-refused: (whole)':
    'Whether a hint is invalid depends on the parser of addresses, which a check would only repeat.',
  'log join-reservation: event':
    'A release can arrive when the reservation has just expired, so any end counts as true in that step.',
  'log operator-wish/refused: outcome.refusal.code':
    'A line is compared with the response, and nobody may be waiting for a request that has timed out.',
  'response operated/refused: (whole)':
    'After a change of leader, a refusal may truly become a timeout, and one rare code occurs only then.',
  'response refused: reason': 'No check tells the two errors of a session apart. Both end the request.',
};

it('a property notices each corruption of an output that users see', async () => {
  const { seen, unchecked } = await uncheckedFields(openScenario('chaos'), 24);

  process.stdout.write(`${seen.size} fields, of which ${unchecked.size} are unchecked\n`);
  expect(seen.size).toBeGreaterThan(180);
  expect([...unchecked].filter(([field]) => !Object.hasOwn(UNCHECKED, field))).toEqual([]);
});
