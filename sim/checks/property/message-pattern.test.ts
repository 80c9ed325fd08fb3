import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { signatureOf } from './signature.ts';
import { patternOf, patternOfError } from './message-pattern.ts';

const kindOf = (message: string, invariant: () => unknown, data: unknown): string =>
  signatureOf({ property: 'p', node: 'ann', message, pattern: patternOf(message, invariant, data) });

it('groups messages that differ only in keys, names or lists of them', () => {
  const twice = (key = ''): unknown => ({ seen: `key ${key} was charged twice` });
  const kind = kindOf('key a was charged twice', twice, { charges: ['a', 'a'], body: 'charged' });
  expect(kind).toBe(kindOf('key b was charged twice', twice, { charges: ['c', 'b', 'b'] }));
  expect(kind).not.toBe(kindOf('key b was never charged', twice, { charges: ['b'] }));

  const holders = (names: string[] = []): unknown => ({ seen: `${names.join(' and ')} have it` });
  const nodes = ['ann', 'bob', 'eve'];
  expect(kindOf('ann and bob have it', holders, { nodes })).toBe(
    kindOf('bob and eve have it', holders, { nodes }),
  );
});

it('groups messages that differ in multi-word names, even if the message is built outside the invariant', () => {
  const kind = (message: string, ...names: string[]): string =>
    kindOf(message, () => ({ seen: 'made elsewhere' }), { names, said: [message] });
  const paid = kind('Ann Smith was paid twice', 'Ann Smith');
  expect(kind("Eve O'Neill-Müller was paid twice", "Eve O'Neill-Müller")).toBe(paid);
  expect(kind('Bob was paid twice', 'Bob')).toBe(paid);
  expect(kind('Bob was never paid', 'Bob')).not.toBe(paid);
  expect(kind('lost', 'Bob')).toBe(kind('lost'));
});

it('separates messages whose literal words differ, whatever the data is', () => {
  const states = (isLost = false): unknown => (isLost ? 'the order is lost' : "the order is 'open'");
  const data = { orders: ['lost', 'open'] };
  expect(kindOf('the order is lost', states, data)).not.toBe(kindOf("the order is 'open'", states, data));
});

it('finds the template of a message, whatever its values are', () => {
  const rooms = ['blue', 'red'];
  const booked = (room: string, guests: string[]): unknown => ({
    seen: `room ${room} is booked by ${guests.length > 1 ? `${guests.length} guests: ` : ''}${guests.join(', ')}`,
    other: 'room blue',
  });
  const kind = (message: string): string =>
    signatureOf({ property: 'p', node: 'ann', message, pattern: patternOf(message, booked, { rooms }) });
  expect(kind('room blue is booked by Anna van der Berg')).toBe(
    kind("room red is booked by 3 guests: A, B+C, D'O"),
  );
  expect(kind('room blue is closed')).not.toBe(kind('room blue is booked by A'));
});

describe('a message that a program built and stored', () => {
  const program = `
    const twice = (a, b) => \`\${a} and \${b} both hold \${seat}\`;
    const lost = "no seat for " + name.trim() + ' of ' + JSON.stringify(group);
    const late = names.join(' & ') + " are late";
    const sent = format('a letter to %s was sent twice', to);
    const gone = ['guest', name, 'is', 'gone'].join(' ');
    const wrapped = \`cannot book: \${error.message}\`;
    const guests = ['Ann Smith', 'Eve Moor'];`;
  const says = (text: string): unknown => ({ seen: `the server says: ${text}` });
  const kindsOf = (messages: readonly string[], invariant: () => unknown): readonly string[] =>
    messages.map((message) => {
      const names = ['ann', 'bob', 'Ann Smith', 'Eve Moor', 'hall'].filter((name) => message.includes(name));
      const data = {
        states: [{ problem: message }],
        requests: names.map((name) => ({ url: '/seats', name })),
      };
      const pattern = patternOf(message, invariant, data, [program]);
      return signatureOf({ property: 'p', node: 'srv', message, pattern });
    });
  const messages = [
    ['ann and bob both hold seat-7', 'Ann Smith and Eve Moor both hold the red one'],
    ['no seat for ann of {"size": 2}', 'no seat for Eve Moor of "us"'],
    ['ann & bob are late', 'Ann Smith & ann & Eve Moor are late'],
    ['a letter to ann@post.example was sent twice', 'a letter to bob@post.example was sent twice'],
    ['guest ann is gone', 'guest Eve Moor is gone'],
    ['cannot book: no seat for ann of 1', 'cannot book: no seat for bob of 2'],
    ['cannot book: ann and bob both hold x', 'cannot book: bob and ann both hold y'],
  ];

  it.each([
    ['as it is', '', () => ({ seen: 'made elsewhere' })],
    ['within another text', 'the server says: ', says as () => unknown],
  ])(
    'is grouped by its template and not by the names in it, when an invariant reports it %s',
    (_how, before, invariant) => {
      const kinds = messages.map((alike) =>
        kindsOf(
          alike.map((message) => before + message),
          invariant,
        ),
      );
      for (const [one, other] of kinds) expect(other).toBe(one);
      expect(new Set(kinds.flat()).size).toBe(messages.length);
    },
  );
});

it('groups errors whose messages differ in single-word values', () => {
  const source = `
    const QUOTES = /['"]/; // doesn't matter
    if (full) throw new Error(\`cannot charge \${name}: \${reason}\`);
    throw new Error('no such account');`;
  const kind = (message: string): string | undefined => patternOfError(message, source);
  expect(kind('cannot charge ann: refused')).toBe(kind('cannot charge bob: expired'));
  expect(kind('cannot charge ann: the card is refused')).toBe(kind('cannot charge bob: the card is refused'));
  expect(kind('cannot charge ann: the card is refused')).not.toBe(
    kind('cannot charge ann: no money is left'),
  );
  expect(kind('no such account')).toBe('no such account');
  expect(kind('connect ECONNREFUSED 10.0.0.1:80')).toBeUndefined();
});

it('derives a message pattern from any source text and any message without throwing', async () => {
  const source = fc.string({ unit: fc.constantFrom('`', '$', '{', '}', "'", '"', '\\', 'a', ' ') });
  await fc.assert(
    fc.property(source, source, (code, message) => {
      const invariant = Object.assign(() => true, { toString: () => code });
      expect(typeof patternOf(message, invariant, { message }, [code])).toBe('string');
      expect(['string', 'undefined']).toContain(typeof patternOfError(message, code));
    }),
    { seed: 7, numRuns: 300 },
  );
});

it('separates messages that a program wraps in the same template, and drops only their values', () => {
  const program =
    'const texts = [`the booking has been refused: ${reason}`, `no ${seat} left`, `${name} is late`];';
  const pattern = (reason: string): string =>
    patternOf(`the booking has been refused: ${reason}`, () => 0, {}, [program]);
  expect(pattern('ann is late')).toBe(pattern('bob is late'));
  expect(pattern('ann is late')).not.toBe(pattern('no chair left'));
});
