import { describe, expect, it } from 'vitest';
import { withDirectConnections } from './database-urls.ts';

describe('the MongoDB URL of a native client', () => {
  it.each([
    ['mongodb://127.0.0.1:4000', 'mongodb://127.0.0.1:4000/?directConnection=true'],
    [
      '{"url":"mongodb://a:b@127.0.0.1:4000/shop?directConnection=false&replicaSet=rs0"}',
      '{"url":"mongodb://a:b@127.0.0.1:4000/shop?replicaSet=rs0&directConnection=true"}',
    ],
    ['postgres://127.0.0.1:4000/shop', 'postgres://127.0.0.1:4000/shop'],
  ])('does not lead to the members of a replica set: %s', (text, direct) =>
    expect(withDirectConnections(text)).toBe(direct),
  );
});
