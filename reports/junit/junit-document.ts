import XMLBuilder from 'fast-xml-builder';
import type { JunitCase, JunitOutcome, JunitSuite } from './junit-suite.ts';
import { countCases } from './junit-suite.ts';
import { xmlLine, xmlText } from './xml-text.ts';

/** The prefix that marks a key as an attribute for the XML builder. */
const ATTRIBUTE = '@';

/** The prefix of all class names, so that CI servers show the cases as one package. */
const PACKAGE = 'lockstep';

/**
 * Returns the JUnit XML for `--junit`. It follows Jenkins' schema (`junit-10.xsd`), without server-specific
 * extensions. It has no timestamp or host name, so the same campaign gives the same file except for its
 * durations.
 */
export function junitDocument(suites: readonly JunitSuite[]): string {
  const builder = new XMLBuilder({
    attributeNamePrefix: ATTRIBUTE,
    ignoreAttributes: false,
    suppressBooleanAttributes: false,
    suppressEmptyNode: true,
    format: true,
  });
  const sum = (kind: JunitOutcome['kind']): number =>
    suites.reduce((total, suite) => total + countCases(suite, kind), 0);
  return builder.build({
    '?xml': attributes({ version: '1.0', encoding: 'UTF-8' }),
    testsuites: {
      ...attributes({
        name: PACKAGE,
        tests: String(suites.reduce((total, { cases }) => total + cases.length, 0)),
        failures: String(sum('failure')),
        errors: String(sum('error')),
        time: seconds(suites.flatMap(({ cases }) => cases)),
      }),
      testsuite: suites.map(suiteElement),
    },
  });
}

function suiteElement(suite: JunitSuite): object {
  const { name, file, properties, cases, output } = suite;
  return {
    ...attributes({
      name,
      ...(file !== undefined && { file }),
      tests: String(cases.length),
      failures: String(countCases(suite, 'failure')),
      errors: String(countCases(suite, 'error')),
      skipped: String(countCases(suite, 'skipped')),
      time: seconds(cases),
    }),
    properties: { property: properties.map(([key, value]) => attributes({ name: key, value })) },
    testcase: cases.map((each) => caseElement(each, name)),
    ...(output === '' ? {} : { 'system-out': xmlText(output) }),
  };
}

function caseElement(each: JunitCase, suite: string): object {
  const { name, outcome } = each;
  // CI servers treat a dot in a class name as the end of the package name.
  const classname = `${PACKAGE}.${suite.replaceAll('.', '_')}`;
  return { ...attributes({ name, classname, time: seconds([each]) }), ...outcomeElement(outcome) };
}

function outcomeElement(outcome: JunitOutcome): object {
  switch (outcome.kind) {
    case 'held':
      return outcome.details === undefined ? {} : { 'system-out': xmlText(outcome.details) };
    case 'skipped':
      return { skipped: attributes({ message: outcome.why }) };
    case 'failure':
    case 'error': {
      const { kind, type, message, text } = outcome;
      return { [kind]: { ...attributes({ type, message }), '#text': xmlText(text) } };
    }
  }
}

function attributes(values: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [`${ATTRIBUTE}${name}`, xmlLine(value)]),
  );
}

/** Formats the total time of the cases in seconds with three decimals, as the schema requires. */
function seconds(cases: readonly JunitCase[]): string {
  return (cases.reduce((sum, { realMs }) => sum + realMs, 0) / 1000).toFixed(3);
}
