import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { replaceBlobStreams } from './blob-streams.ts';

it.each(['', 'a'])('streams a blob with the content %j', async (content) => {
  const undo = replaceBlobStreams();
  const stream = new Blob([content]).stream();
  undo();

  expect(await text(stream)).toBe(content);
});

it('can be undone', () => {
  const before = Object.getOwnPropertyDescriptors(Blob.prototype);

  replaceBlobStreams()();

  expect(Object.getOwnPropertyDescriptors(Blob.prototype)).toEqual(before);
});
