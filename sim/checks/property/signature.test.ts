import { describe, expect, it } from 'vitest';
import { signatureOf, withCause } from './signature.ts';

const of = (message: string, node: string | null = 'ctrl1', property = 'vote-sound'): string =>
  signatureOf({ property, node, message });

describe('the signature of a failure', () => {
  it.each([
    ['numbers', 'ctrl2 votes twice in term 2.', 'ctrl3 votes twice in term 1,208.'],
    ['times in whatever unit', 'No leader for 500 ms.', 'No leader for 1.25 s.'],
    [
      'an identifier that is drawn anew',
      'Order 3f2b8c1e-9a4d-4c1b-8f00-2b6d1c9e7a55 was charged.',
      'Order 0d9c7b1a-1f2e-4d3c-9b8a-7f6e5d4c3b2a was charged.',
    ],
    ['one of random characters', 'order V1StGXR8_Z5jdHi6B-myT twice', 'order kLmNoPqR-sTu_VwXyZab twice'],
    ['one in hexadecimal digits', 'block cad828e1 differs', 'block dbbcc142 differs'],
    ['the sign of a number', 'The balance is -306.42 €.', 'The balance is 12 €.'],
    ['a date', 'lost on Mon Mar 23 2026', 'lost on Sat Aug 01 2026'],
    ['a date in words', 'lost on Monday, 3 May', 'lost on Friday, 21 October'],
    ['where a text is cut off', 'Unexpected end of JSON input', 'Unterminated string in JSON at position 7'],
    ['what it begins with', `Unexpected token 'a', "abc" is not valid JSON`, 'Unexpected end of JSON input'],
    ['the length of a list', 'The quorum is ctrl1, ctrl2 and ctrl4.', 'The quorum is ctrl3 and ctrl5.'],
    ['what a set or a list holds', 'a majority of {ctrl1 (voter), ctrl2} votes', 'a majority of {} votes'],
  ])('does not depend on %s', (_what, one, other) => {
    expect(of(one)).toBe(of(other));
  });

  it('consists of the property, the kind of node, and the words of the message', () => {
    const one = of('ctrl2 votes twice in term 2.');
    expect(of('ctrl2 votes twice in term 2.', 'ctrl4')).toBe(one);
    expect(of('ctrl2 votes twice in term 2.', 'client4')).not.toBe(one);
    expect(of('ctrl2 votes twice in term 2.', null)).not.toBe(one);
    expect(of('ctrl2 votes twice in term 2.', 'ctrl1', 'vote-guard')).not.toBe(one);
    expect(of('ctrl2 votes for itself in term 2.')).not.toBe(one);
    expect(of('client12 waits.')).not.toBe(of('operator waits.'));
    expect(of('Expected an order as JSON')).not.toBe(of('Expected a payment as JSON'));
    expect(of('leaderHasChanged twice')).not.toBe(of('followerHasChanged twice'));
    expect(of('isUpToDate fails')).not.toBe(of('isOutOfDate fails'));
    expect(of('Sat is closed')).not.toBe(of('Sun is closed'));
    expect(of('HTTP2-server-10 is up')).not.toBe(of('HTTP2-client-10 is up'));
  });
});

it('shrinking requires the same cause apart from numbers, while campaigns group failures by message alone', () => {
  const failed = (cause?: string): Parameters<typeof signatureOf>[0] => {
    return withCause({
      property: 'recovers',
      node: null,
      message: 'It has not recovered.',
      ...(cause === undefined ? {} : { cause }),
    });
  };
  const behind = signatureOf(failed('ctrl2 has committed 3480 of 3729'));
  expect(signatureOf(failed('ctrl1 has committed 7 of 9'))).toBe(behind);
  expect(signatureOf(failed('a put of client1 ended in vain'))).not.toBe(behind);
  expect(signatureOf(failed())).not.toBe(behind);
  expect(signatureOf({ ...failed(), cause: 'ctrl1 has committed 7 of 9' })).toBe(signatureOf(failed()));
});

it.each([
  ['the 2nd of 1,208.25 at -3, x-4', 'the # of # at #, x-#'],
  ['5ms 5 seconds', '# s # seconds'],
  ['[a, b] {c, d}', '[…] {…}'],
  ['n1, n2 and n3 or n4', 'n# or n#'],
  ['k9zzzz-wxyz xy12zzz', '# #'],
  ['abcdef12 deadbeef', '# deadbeef'],
  ['abAbAbAbcAbc abAbAbcAbcAbc', '# abAbAbcAbcAbc'],
  ['abcAbcAbcAbc-Abc abcAbcAbcAbcAbc', '# abcAbcAbcAbcAbc'],
  ['Tue 1, Wed 2, Thu 3, Thursday 4', '#, #, #, #'],
  ['Bad escaped character in JSON at position 12', 'no JSON'],
])('masks the variable parts of "%s"', (message, masked) => {
  expect(of(message, 's3node12', 'p')).toBe(`p | s3node | ${masked}`);
});

it('ignores the node if there is evidence or a pattern, to which a cause is added', () => {
  const violation = { property: 'p', node: 'a', message: 'm', cause: 'c' };
  expect(
    [{}, { evidence: [] }, { pattern: 'x' }].map((more) => signatureOf(withCause({ ...violation, ...more }))),
  ).toEqual(['p | a | m c', 'p | all | m c', 'p | all | x c']);
});
