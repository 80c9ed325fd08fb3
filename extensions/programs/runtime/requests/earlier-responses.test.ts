import { describe, expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../../../sim/index.ts';
import type { ProcessTypes, WorldView } from '../../../../sim/index.ts';
import { EarlierResponses, fieldsNeededBy } from './earlier-responses.ts';
import { loadPrograms } from '../load-programs.ts';
import { httpClient, program } from '../program.ts';
import { runToEnd } from '../settle.ts';

const URL = 'http://server:8080';

describe('a request that needs a field of an earlier response', () => {
  const sendRequests = async (
    bodies: readonly object[],
    later: readonly object[] = [],
  ): Promise<WorldView<ProcessTypes>> => {
    const system = defineSystem({
      nodes: { server: program('../../testing/echo-server.ts'), ann: httpClient(), bob: httpClient() },
      properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
      requests: { ann: bodies },
    });
    await loadPrograms(system);
    const requests = [
      ...bodies.map((body, at) => ({ at: (at + 1) * 1_000_000, node: 'ann', body })),
      ...later.map((body, at) => ({ at: (at + 10) * 1_000_000, node: 'bob', body })),
    ];
    const world = createWorld(system.build({ ...system.generate(1), plan: { faults: [], requests } }));
    await runToEnd(world);
    return world.view;
  };

  it('gets a new value for {unique} in each request of each node, which {lastUnique} repeats', async () => {
    const fresh = { url: `${URL}/{unique}`, json: { key: '{unique}' } };
    const view = await sendRequests(
      [fresh, fresh, { url: `${URL}/{lastUnique}` }],
      [{ url: `${URL}/{lastUnique}` }, fresh],
    );
    expect({ ann: view.state(1), bob: view.state(2) }).toMatchObject({
      ann: { answer: { body: { url: '/ann-2' } } },
      bob: { answer: { body: { url: '/bob-1', body: '{"key":"bob-1"}', served: 4 } } },
    });
  });

  it("is sent with the field's latest value", async () => {
    const view = await sendRequests([
      { url: `${URL}/new` },
      { url: `${URL}/new` },
      { url: `${URL}/{served}`, json: { last: '{served}', list: ['number {served}'], text: '{}' } },
    ]);
    expect(view.state(1)).toMatchObject({
      answer: { body: { url: '/2', body: '{"last":2,"list":["number 2"],"text":"{}"}', served: 3 } },
    });
  });

  it('finds the field by the name of a response', async () => {
    const view = await sendRequests([
      { url: `${URL}/new`, as: 'first' },
      { url: `${URL}/new` },
      { url: `${URL}/{first.served}/{served}` },
    ]);
    expect(view.state(1)).toMatchObject({ answer: { body: { url: '/1/2' } } });
  });

  it('prefers a response without a name (option as) for a placeholder without a prefix, such as {id}', () => {
    const earlier = new EarlierResponses();
    const pay = { url: '/orders/{id}/payment' };
    const response = (body: unknown, as?: string): void => {
      earlier.add(body, { ...(as !== undefined && { as }), given: earlier.valuesFor(pay) });
    };
    response({ id: 1 }, 'guest');
    // No unnamed response has the field yet, and one that only echoes the request does not redefine it.
    response({ id: 1, paid: true });
    response({ id: 2 }, 'guest');
    expect(earlier.fill(pay).url).toBe('/orders/2/payment');
    response({ id: 70, guest: 'ann' });
    response({ id: 3 }, 'guest');
    expect(earlier.fill({ url: '/{id}/{guest.id}' }).url).toBe('/70/3');
  });

  it('keeps fields that a later response of the same name lacks', () => {
    const earlier = new EarlierResponses();
    earlier.add({ guest: { id: 'g1', name: 'ann' } });
    earlier.add({ guest: { error: 'already exists' } });
    expect(earlier.fill({ url: '/{guest.id}' }).url).toBe('/g1');
    earlier.add({ guest: { id: 'g2' } });
    expect(earlier.fill({ url: '/{guest.id}' }).url).toBe('/g2');
  });

  it("finds a response to another node by that node's name", async () => {
    const view = await sendRequests([{ url: `${URL}/new` }], [{ url: `${URL}/{ann.served}` }]);
    expect(view.state(2)).toMatchObject({ answer: { body: { url: '/1' } } });
  });

  it('is not sent until a response has the field', async () => {
    const view = await sendRequests([{ url: `${URL}/first` }, { url: `${URL}/{id}` }]);
    expect(view.state(1)).toMatchObject({ answer: { body: { url: '/first', served: 1 } } });
  });

  it('is reported if no response in a campaign has the field', () => {
    const { properties } = defineSystem({
      nodes: { server: program('../../testing/echo-server.ts'), ann: httpClient() },
      properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
      requests: { ann: [{ url: `${URL}/{order.idd}` }] },
    });
    expect(properties).toContainEqual({
      id: 'an-answer-has-order-idd',
      sentence: "A response has the field 'order.idd', which other requests need.",
      requirements: [],
      kind: 'sometimes',
    });
  });
});

describe('the placeholders of a request', () => {
  it('are filled in as a path segment, as a whole URL, and in headers', () => {
    const earlier = new EarlierResponses();
    earlier.add({ id: 'a/b', next: '/orders?page=2', user: { name: 'Ann' } });
    earlier.add([{ id: 7 }]);
    expect(earlier.fill({ url: '/orders/{id}', headers: { as: 'user {user.name}' } })).toEqual({
      url: '/orders/a%2Fb',
      headers: { as: 'user Ann' },
    });
    expect(earlier.fill({ url: '{next}' })).toEqual({ url: '/orders?page=2' });
    expect(() => earlier.fill({ url: '/{user.age}' })).toThrow("no answer has had 'user.age' yet");
  });

  it('are not expanded in a raw body, which is sent unchanged', () => {
    expect(fieldsNeededBy({ url: '/', body: '{id}', json: { a: ['{x}', '{ y }', '{1}'] } })).toEqual(['x']);
  });
});

it('fills {uniqueWord} with letters that differ for each request and node', () => {
  const words = ['c1', 'c11'].flatMap((node) => {
    const responses = new EarlierResponses(new Map(), node);
    return Array.from({ length: 12 }, () => responses.fill({ url: '{uniqueWord}' }).url);
  });
  expect(new Set(words).size).toBe(24);
  expect(words.join('')).toMatch(/^[a-z]+$/);
});

it('repeats the last {unique} after a {uniqueWord}', () => {
  const responses = new EarlierResponses(new Map(), 'ann');
  const [first, , again] = ['{unique}', '{uniqueWord}', '{lastUnique}'].map(
    (url) => responses.fill({ url }).url,
  );
  expect(again).toBe(first);
});
