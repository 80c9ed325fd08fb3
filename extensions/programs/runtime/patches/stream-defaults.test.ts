import { getDefaultHighWaterMark } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { setStreamDefaults } from './stream-defaults.ts';

it('changes only the limit of byte streams, streams an empty blob too, and can be undone', async () => {
  const limits = () => [false, true].map(getDefaultHighWaterMark);
  const before = limits();
  const undo = setStreamDefaults();
  const [during, streams] = [limits(), ['', 'a'].map((content) => new Blob([content]).stream())];
  undo();
  expect({ during, after: limits() }).toEqual({ during: [16_384, 16], after: before });
  expect(await Promise.all(streams.map((stream) => text(stream)))).toEqual(['', 'a']);
});
