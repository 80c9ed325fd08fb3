import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { outcomes, schemaErrors, testCase, xmlRoot } from '../testing/junit-reader.ts';
import { junitDocument } from './junit-document.ts';
import type { JunitCase, JunitOutcome, JunitSuite } from './junit-suite.ts';
import { suiteWithError, emptySuite } from './junit-suite.ts';

const suite: JunitSuite = {
  name: 'chaos',
  properties: [['seeds', '1..20']],
  cases: [
    { name: 'completed', realMs: 1_234.5, outcome: { kind: 'held' } },
    {
      name: 'a',
      realMs: 0,
      outcome: { kind: 'failure', type: 'violated', message: 'm', text: 'one\n  <two>' },
    },
    { name: 'b', realMs: 0, outcome: { kind: 'error', type: 'never-exercised', message: 'n', text: '' } },
    { name: 'c', realMs: 0, outcome: { kind: 'skipped', why: 'was never seen' } },
    { name: 'd', realMs: 0, outcome: { kind: 'held', details: 'found' } },
  ],
  output: 'PASSED\n  all',
};

const text = fc.oneof(fc.string(), fc.string({ unit: 'binary' }), fc.constantFrom(']]>', '\0', '\ud800'));
const word = text.map((each) => `x${each}`);
const outcome: fc.Arbitrary<JunitOutcome> = fc.oneof(
  fc.constant<JunitOutcome>({ kind: 'held' }),
  fc.record({ kind: fc.constant('held' as const), details: text }),
  fc.record({ kind: fc.constant('skipped' as const), why: text }),
  fc.record({ kind: fc.constantFrom('failure' as const, 'error' as const), type: word, message: word, text }),
);
const someCase: fc.Arbitrary<JunitCase> = fc.record({
  name: word,
  realMs: fc.double({ min: 0, max: 1e12, noNaN: true }),
  outcome,
});
const someSuite: fc.Arbitrary<JunitSuite> = fc.record({
  name: word,
  properties: fc.array(fc.tuple(word, text), { maxLength: 3 }),
  cases: fc.array(someCase, { minLength: 1, maxLength: 4 }),
  output: text,
});

describe('the document of --junit', () => {
  it('counts its cases by outcome, and sums their times', () => {
    const root = xmlRoot(junitDocument([suite, suite]));
    expect(root).toMatchObject({
      name: 'testsuites',
      attributes: { name: 'lockstep', tests: '10', failures: '2', errors: '2', time: '2.469' },
    });
    expect(root.children[0]?.attributes).toEqual({
      name: 'chaos',
      tests: '5',
      failures: '1',
      errors: '1',
      skipped: '1',
      time: '1.234',
    });
  });

  it('gives each case its class name, outcome and details', () => {
    const xml = junitDocument([suite]);
    expect(outcomes(xml)).toEqual({
      completed: 'passed',
      a: 'failure',
      b: 'error',
      c: 'skipped',
      d: 'passed',
    });
    expect(testCase(xml, 'a')).toMatchObject({
      attributes: { name: 'a', classname: 'lockstep.chaos', time: '0.000' },
      children: [{ name: 'failure', attributes: { type: 'violated', message: 'm' }, text: 'one\n  <two>' }],
    });
    expect(testCase(xml, 'c').children[0]?.attributes).toEqual({ message: 'was never seen' });
    expect(testCase(xml, 'd').children[0]).toMatchObject({ name: 'system-out', text: 'found' });
    expect(xmlRoot(xml).children[0]?.children.at(-1)).toMatchObject({
      name: 'system-out',
      text: 'PASSED\n  all',
    });
  });

  it('keeps a dot in a name from looking like a package', () => {
    const xml = junitDocument([{ ...suite, name: 'my.yaml' }]);
    expect(testCase(xml, 'a').attributes['classname']).toBe('lockstep.my_yaml');
  });

  it('is valid against the JUnit schema for any content', { timeout: 120_000 }, async () => {
    expect(await schemaErrors(junitDocument([suite]))).toEqual([]);
    // Validate many documents at once, because the validator's start takes longer than its work.
    const documents = fc.array(fc.array(someSuite, { minLength: 1, maxLength: 2 }).map(junitDocument), {
      minLength: 50,
      maxLength: 50,
    });
    const property = fc.property(documents, async (each) => {
      expect(await schemaErrors(...each)).toEqual([]);
    });
    // Shrinking would start the validator for each attempt. The next test shrinks without it.
    await fc.assert(property, { numRuns: 3, endOnFailure: true, seed: 1 });
  });

  it('is well-formed and keeps every case, for any content', async () => {
    await fc.assert(
      fc.property(fc.array(someSuite, { minLength: 1, maxLength: 3 }), (suites) => {
        const cases = xmlRoot(junitDocument(suites)).children.map(
          ({ children }) => children.filter(({ name }) => name === 'testcase').length,
        );
        expect(cases).toEqual(suites.map((each) => each.cases.length));
      }),
      { seed: 1 },
    );
  });

  it('fails schema validation if an attribute is missing, duplicated or not a number', async () => {
    const xml = junitDocument([suite]);
    const broken = [
      xml.replace(' tests="5"', ''),
      xml.replace('time="1.234"', 'time="1e21"'),
      xml.replace('<skipped', '<skiped'),
      xml.replace('<system-out>found', '<skipped message=""/><system-out>found'),
      xml.replace('type="violated"', 'type=""'),
      xml.replace('</testsuites>', ''),
    ];
    for (const each of broken) {
      expect(each).not.toBe(xml);
      expect(await schemaErrors(each)).not.toEqual([]);
    }
  });
});

describe('a JUnit suite that ended with an error', () => {
  it('reports the error in the "completed" case, and keeps the other cases', () => {
    const broken = suiteWithError(suite, 'internal', 'boom', 'Reproduce it with: …');
    expect(outcomes(junitDocument([broken]))).toEqual({
      completed: 'error',
      a: 'failure',
      b: 'error',
      c: 'skipped',
      d: 'passed',
    });
    expect(testCase(junitDocument([broken]), 'completed').attributes['time']).toBe('1.234');
  });

  it('has the "completed" case even if it had no cases before', async () => {
    const xml = junitDocument([
      suiteWithError(emptySuite('chaos'), 'scenario', 'found -5s', 'mine.yaml:3:5'),
    ]);
    expect(outcomes(xml)).toEqual({ completed: 'error' });
    expect(await schemaErrors(xml)).toEqual([]);
  });
});
