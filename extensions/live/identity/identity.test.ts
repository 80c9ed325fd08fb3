import { describe, expect, it } from 'vitest';
import { foreignDomainIn, identityIn, isOperator } from './peer-identity.ts';
import { nodeNumber } from './node-number.ts';

const uri = 'spiffe://example.org/controller/ctrl1';

describe('the identity in a certificate', () => {
  it('is its SPIFFE id', () => {
    const identity = { role: 'controller', uri, trustDomain: 'example.org', id: 'ctrl1' };
    expect(identityIn({ subjectAltName: `DNS:localhost, URI:${uri}, IP Address:127.0.0.1` })).toEqual(
      identity,
    );
  });

  it.each([
    ['no names', undefined],
    ['no URI', 'DNS:localhost'],
    ['two URIs', `URI:${uri}, URI:spiffe://example.org/controller/ctrl2`],
    ['the URI of a router', 'URI:spiffe://example.org/router/r1'],
    ['more behind the id', `URI:${uri}/session/1`],
    ['a name that holds a URI', `DNS:"a, URI:${uri}, b"`],
  ])('is missing if the certificate has %s', (_, subjectAltName) => {
    expect(identityIn({ subjectAltName })).toBeNull();
  });
});

it.each([
  ['operator/eva', true],
  ['controller/ctrl2', true],
  ['client', false],
  ['operator/eva/1', false],
])('isOperator, given a certificate with the SPIFFE path %s, returns %s', (name, is) => {
  const certificate = { subjectAltName: `DNS:localhost, URI:spiffe://example.org/${name}` };
  expect(isOperator(certificate, 'example.org')).toBe(is);
  expect(isOperator(certificate, 'example.com')).toBe(false);
});

it.each([
  [undefined, null],
  ['DNS:localhost, URI:https://other.example/app', null],
  ['URI:spiffe://example.org/client/app', null],
  ['URI:SPIFFE://Example.Org', null],
  ['URI:spiffe://listed.example/app', null],
  ['URI:spiffe://other.example/app, URI:spiffe://example.org/app', null],
  ['DNS:example.org, URI:spiffe://other.example/app', 'other.example'],
  ['URI:spiffe://example.org.other.example/app', 'example.org.other.example'],
  ['URI:"spiffe://other.example/a\\u002c URI:spiffe://example.org/b"', 'other.example'],
])('the foreign trust domain of a certificate with the names %s is %s', (subjectAltName, domain) => {
  expect(foreignDomainIn({ subjectAltName }, ['example.org', 'spiffe://Listed.example/'])).toBe(domain);
});

describe("the node id derived from a controller's name", () => {
  it.each(['ctrl', 'controller-', 'eu-west-1-ctrl'])(
    'differs for all 99 names that consist of the prefix %s and a number from 1 to 99',
    (name) => {
      const numbers = new Set(Array.from({ length: 99 }, (_, id) => nodeNumber(`${name}${id + 1}`)));
      expect(numbers.size).toBe(99);
      expect(Math.min(...numbers)).toBeGreaterThan(0);
      expect(Math.max(...numbers)).toBeLessThanOrEqual(4093);
    },
  );
});
