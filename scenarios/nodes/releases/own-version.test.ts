import { expect, it } from 'vitest';
import { stateParts } from '../raft-cluster/state-parts.ts';
import { standFor } from './own-version.ts';

it('a step of an earlier controller changes all parts, whose fields nobody reads', () => {
  const [before, after] = [{ raft: {} }, standFor({ raft: {} }, {})];
  expect(stateParts.changed(before, after)).toBe(2 ** stateParts.names.length - 1);
});
