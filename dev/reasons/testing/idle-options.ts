import { KILL, forgetful, server } from '../../../gates/testing/small-campaigns.ts';
import type { Case } from '../../../gates/testing/small-campaigns.ts';

/* Systems that ask for something which does not take effect. */

export const GAPS: Record<string, Case> = {
  'a kind of fault that cannot occur': {
    wrong: "...machines, faults: ['restart']",
    right: "...machines, faults: ['crash', 'restart']",
    seeds: 8,
    says: "'restart', because it cannot occur",
  },
  'a kind of fault that the fault model forbids': {
    wrong: "...machines, faults: ['crash'], atMost: { crashes: 0 }",
    right: "...machines, faults: ['crash'], atMost: { crashes: 1 }",
    seeds: 8,
    says: "'crash', because no run has injected it",
  },
  'a pattern of faults without a target': {
    wrong: "...service, faults: ['longOutage']",
    says: "'longOutage', because no run has injected it",
  },
  'a route that is left out': {
    wrong: "...service, untested: ['PUT /password']",
    says: 'PUT /password, which the system lists as untested',
  },
  'a request that is never sent': {
    wrong: '...machines, requests: { a: Array.from({ length: 90 }, (_, n) => n) }',
    right: '...machines',
    says: 'because no run has sent it',
  },
  'a scenario that sends no request': {
    wrong: '...machines',
    scenario: ['faults: [{ at: 1s, crash: a, for: 1s }]', 'requests: []'],
    says: 'the scenario sends none of them',
  },
  'an outage that the restart cuts short': {
    wrong: '...service',
    scenario: [
      'generate: [requests]\nduration: 9s\nfaults: [{ at: 1s, crash: app, signal: SIGKILL, for: 5s }]',
      'generate: [requests]\nduration: 9s\nfaults: [{ at: 1s, crash: app, signal: SIGKILL, for: 5s, stays: down }]',
    ],
    says: 'the outage of app for 5 s',
  },
  'a field that no response has': {
    wrong:
      "...service, properties: [always('p', ({ responses }) => responses.every(({ response }) => response.json?.n !== 1))]",
    right:
      "...service, properties: [always('p', ({ responses }) => responses.every(({ response }) => response.error === undefined))]",
    says: 'reads response.json, which cannot exist',
  },
  'a record that no property reads': {
    wrong: '...service',
    right: '...service, properties: [oneOwner()]',
    files: { 'app.mjs': server("owning('lock').end()") },
    says: 'the calls of owning()',
  },
  'a listed property with nothing to inspect': {
    wrong: '...service, properties: [fine, noLeaks()]',
    says: 'no-leaks, because it has found nothing to inspect',
  },
  'a duration in milliseconds': {
    wrong: '...service, duration: 60_000',
    right: '...service',
    says: 'duration is only 60ms',
  },
  'a migration without a new file': {
    wrong:
      "...serviceOf(program('./app.mjs'), { db: postgres({ schema: './a.sql' }), m: migration('./a.sql', { env: { DATABASE_URL: 'postgres://a@db/a' } }) })",
    right:
      "...serviceOf(program('./app.mjs'), { db: postgres(), m: migration('./a.sql', { env: { DATABASE_URL: 'postgres://a@db/a' } }) })",
    files: { 'a.sql': 'create table a (id int);' },
    says: 'the migration m, because',
  },
};

export const FAILURES: Record<string, Case> = {
  'a forbidden request that succeeds': {
    wrong: '...service, requests: { ann: [{ ...get, expectedStatus: 403 }] }',
    files: { 'app.mjs': server('if (count % 2 === 0) status = 403') },
    says: '(expecting 403), because it got 200',
  },
  'last responses that isServed rejects': {
    wrong: `...service, ${KILL}, properties: [answersInTheEnd()], isServed: ({ status }) => status === 200`,
    right: `...service, ${KILL}, properties: [answersInTheEnd()], isServed: ({ status }) => status < 500`,
    files: { 'app.mjs': forgetful(409) },
    says: 'the refusals of GET http://app/, which first came after a fault',
  },
};
