import { expect, it } from 'vitest';
import { withoutComments } from './without-comments.mjs';

it('removes lines of comments, and leaves all code and text in its place', async () => {
  const code = ['a(/* inline */ 1); // trailing', 'b(`', '// text', '`);'];
  const script = ['  /**', '   * A block.', '   */', '// A line.', ...code].join('\n');

  const lines = (await withoutComments(script)).split('\n');

  expect(lines).toEqual(['', '', '', '', ...code]);
});
