import { expect, it } from 'vitest';
import { openScenario } from '../../scenarios/runs/generate/testing/open-scenario.ts';
import { uncheckedFields } from './testing/unchecked-fields.ts';

/** The fields that no property compares with the truth, each with the reason. */
const UNCHECKED = {
  'log hints-refused: (whole)':
    'Whether a hint is invalid depends on the parser of addresses, which a check would only repeat.',
  'log join-reservation: event':
    'A release can arrive when the reservation has just expired, so any end counts as true in that step.',
};

it('a property notices each corruption of an output that users see', async () => {
  const { seen, unchecked } = await uncheckedFields(openScenario('chaos'), 24);

  process.stdout.write(`${seen.size} fields, of which ${unchecked.size} are unchecked\n`);
  expect(seen.size).toBeGreaterThan(180);
  expect([...unchecked.keys()].sort(), JSON.stringify([...unchecked], null, 1)).toEqual(
    Object.keys(UNCHECKED).sort(),
  );
});
