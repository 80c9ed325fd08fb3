import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem, inputShrinker, run } from '../../index.ts';
import type {
  InputParts,
  Process,
  ProcessTypes,
  Stream,
  SystemDefinition,
  SystemInput,
} from '../../index.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { CustomInputs } from './custom-inputs.ts';

interface Sum extends ProcessTypes {
  readonly State: number;
  readonly Request: { readonly amount: number };
}

/** A process that sums the requests that it receives. */
const sum: Process<Sum> = {
  timers: [],
  start: () => 0,
  step: (state, input) => (input.kind === 'request' ? state + input.body.amount : state),
};

const definition: SystemDefinition = {
  nodes: { a: sum, b: sum },
  properties: [always<Sum['State']>('a stays below 100', (world) => (world.state('a') ?? 0) < 100)],
  duration: 10 * SECOND,
};

const request = (at: number, amount: number): InputParts['requests'][number] => ({
  at,
  node: 'a',
  body: { amount },
});

describe('a custom generator', () => {
  it('replaces the parts that it returns, and draws from the seed', () => {
    const generate = (random: Stream): Partial<InputParts> => ({
      requests: [request(0, random.int(1, 1e6))],
    });
    const system = defineSystem({ ...definition, generate });
    const plain = defineSystem(definition);
    const inputs = [1, 2, 'text'].map((seed) => system.generate(seed));
    expect(inputs).toEqual([1, 2, 'text'].map((seed) => system.generate(seed)));
    expect(new Set(inputs.map(({ plan }) => JSON.stringify(plan.requests))).size).toBe(3);
    expect(inputs.map(({ profile, plan }) => [profile, plan.faults])).toEqual(
      [1, 2, 'text'].map((seed) => [plain.generate(seed).profile, plain.generate(seed).plan.faults]),
    );
  });

  it('may return faults and requests in any order, and late ones are dropped', () => {
    const crash = (at: number): InputParts['faults'][number] => ({
      at,
      fault: { kind: 'restart', node: 'a' },
    });
    const system = defineSystem({
      ...definition,
      recovery: SECOND,
      generate: (_random, { chaos }) => ({
        faults: [crash(chaos), crash(5), crash(3)],
        requests: [request(chaos + SECOND, 1), request(chaos, 1), request(2, 1)],
      }),
    });
    const { plan } = system.generate(1, 4 * SECOND);
    expect(plan.faults.map(({ at }) => at)).toEqual([3, 5]);
    expect(plan.requests.map(({ at }) => at)).toEqual([2, 4 * SECOND]);
  });

  it('adds the check that requests are delivered only if it generates some', () => {
    const ids = (parts: Partial<InputParts>): readonly string[] =>
      defineSystem({ ...definition, generate: () => parts }).properties.map(({ id }) => id);
    expect(ids({ requests: [request(0, 1)] })).toContain('requests-delivered');
    expect(ids({ faults: [] })).not.toContain('requests-delivered');
  });

  let count = 0;
  it.each<[string, () => unknown, string]>([
    ['no parts', () => [], 'generate must return parts of the input, such as { faults: [] }'],
    ['a Promise', async () => Promise.resolve({}), 'generate must return parts of the input'],
    ['an unknown part', () => ({ request: [] }), "generate returns 'request', which is not part of an input"],
    [
      'another length',
      () => ({ chaos: 1 }),
      'generate cannot change chaos: it is the option duration of defineSystem',
    ],
    [
      'a date',
      () => ({ requests: [{ ...request(0, 1), body: { on: [new Date(0)] } }] }),
      'generate must return plain JSON, because traces store it: requests[0].body.on[0] is a Date',
    ],
    [
      'kinds of fault',
      () => ({ faults: ['crash'] }),
      'generate must return faults as a list of { at, fault }',
    ],
    ['no list', () => ({ requests: {} }), 'generate must return requests as a list of { at, node, body }'],
    ['no network', () => ({ network: null }), 'generate must return network as an object'],
    [
      'an unknown node',
      () => ({ requests: [{ ...request(0, 1), node: 'c' }] }),
      'generate returns requests[0].node: there is no node "c"; available: a, b',
    ],
    [
      'a symbol that nothing resolves',
      () => ({ faults: [{ at: 0, fault: { kind: 'restart', node: '@leader' } }] }),
      'generate returns faults[0].fault: there is no node "@leader"',
    ],
    [
      'half a microsecond',
      () => ({ requests: [request(0.5, 1)] }),
      'generate returns requests[0].at: must be a whole number of at least 0, found 0.5',
    ],
    [
      'another input each time',
      () => ({ requests: [request(0, (count += 1))] }),
      'generate returns two inputs for the same seed: requests[0].body.amount is 1, then 2; use only the random source',
    ],
  ])('is rejected if it returns %s', (_, generate, sentence) => {
    const own = generate as NonNullable<SystemDefinition['generate']>;
    expect(() => defineSystem({ ...definition, generate: own })).toThrow(`defineSystem: ${sentence}`);
  });

  it('cannot mutate its input', () => {
    const generate = ({}: Stream, input: InputParts): Partial<InputParts> => {
      (input.requests as unknown[]).push(request(0, 1));
      return input;
    };
    expect(() => defineSystem({ ...definition, generate })).toThrow('Cannot add property 0');
  });
});

describe('the candidates of a custom shrinker', () => {
  const inputOf = (system: ReturnType<typeof defineSystem>, amounts: readonly number[]): SystemInput => {
    const input = system.generate(1);
    const requests = amounts.map((amount, at) => request(at, amount));
    return { ...input, plan: { faults: [], requests } };
  };
  const shrunk = (system: ReturnType<typeof defineSystem>, input: SystemInput): readonly unknown[] => {
    const failureOf = (candidate: SystemInput): ReturnType<typeof run>['violation'] =>
      run(system.build(candidate, true)).violation;
    const failure = failureOf(input);
    if (failure === null) throw new Error('the run does not fail');
    const shrinker = inputShrinker({ candidate: input, failure }, (candidate) => system.simplify(candidate));
    for (let next = shrinker.next; next !== null; next = shrinker.next) shrinker.tell(failureOf(next));
    return shrinker.best.candidate.plan.requests.map(({ body }) => body);
  };
  const simplify = ({ requests }: InputParts<Sum['Request']>): Partial<InputParts>[] =>
    requests.map((each, at) => ({
      requests: requests.with(at, { ...each, body: { amount: Math.ceil(each.body.amount / 2) } }),
    }));

  it('are tried in addition to the built-in ones', () => {
    const amounts = [3, 700, 5];
    const plain = defineSystem(definition);
    expect(shrunk(plain, inputOf(plain, amounts))).toEqual([{ amount: 700 }]);
    const own = defineSystem({ ...definition, simplify });
    expect(shrunk(own, inputOf(own, amounts))).toEqual([{ amount: 175 }]);
  });

  it('are rejected if they are not runnable', () => {
    const simplerOf = (returned: unknown): unknown => {
      const own = (): Iterable<Partial<InputParts>> => returned as Partial<InputParts>[];
      const system = defineSystem({ ...definition, simplify: own });
      return [...system.simplify(system.generate(1))];
    };
    expect(simplerOf([])).toEqual([]);
    expect(() => simplerOf({ faults: [] })).toThrow('simplify must return a list of simpler inputs');
    expect(() => simplerOf([{ network: { loss: 2 } }])).toThrow(
      'simplify returns network.latency: must be a list',
    );
  });
});

describe('the validation of custom results', () => {
  const input = specOf({ chaos: 9 });
  const custom = (functions: object) => new CustomInputs(functions, () => input.system);
  const withBody = (body: unknown) => ({ requests: [{ at: 0, node: 'a', body }] });

  it.each([
    [null, 'must return parts'],
    [1, 'must return parts'],
    [{ settings: {} }, "returns 'settings'"],
    [{ requests: [{ at: 0, node: 'a' }] }, 'must have the body'],
    [{ requests: [{}, null] }, 'requests as a list'],
  ])('rejects %j', (parts, message) => {
    expect(() => custom({ generate: () => parts }).applyGenerator(input)).toThrow(message);
  });

  it('accepts an unchanged duration and new settings, but no text as a list', () => {
    expect(
      custom({ generate: () => ({ chaos: 9, settings: { n: 2 } }) }).applyGenerator({
        ...input,
        settings: { n: 1 },
      }).settings,
    ).toEqual({ n: 2 });
    expect(() => [...custom({ simplify: () => 'text' }).simpler(input)]).toThrow('must return a list');
  });

  it.each([
    [null, {}],
    [{}, null],
    [{}, 1],
    [1, {}],
  ])('shows the difference between %j and %j', (first, second) => {
    const bodies = [first, second];
    expect(() => custom({ generate: () => withBody(bodies.shift()) }).applyGenerator(input)).toThrow(
      `: requests[0].body is ${JSON.stringify(first)}, then ${JSON.stringify(second)};`,
    );
  });
});
