import { describe, expect, it } from 'vitest';
import { always, defineSystem } from '../../index.ts';
import type { Headline, Process, ProcessTypes } from '../../index.ts';

const idle: Process<ProcessTypes> = { timers: [], start: () => ({}), step: (state) => state };

const define = (headlines: unknown) =>
  defineSystem({
    nodes: { a: idle },
    properties: [
      always('one owner', () => true),
      always('one grant', () => true),
      always('other', () => true),
    ],
    headlines: headlines as Headline[],
  });

describe('the headlines of a system', () => {
  it('become part of its properties, as JSON', () => {
    const { properties } = define([
      { title: 'lock', property: 'one-owner', figure: '{checks}', related: ['one-grant'] },
    ]);
    expect(JSON.parse(JSON.stringify(properties.map(({ headline }) => headline ?? null)))).toEqual([
      { title: 'lock', position: 0, kind: 'main', figure: '{checks}' },
      { title: 'lock', position: 0, kind: 'related' },
      null,
    ]);
  });

  const lock = { title: 'lock', property: 'one-owner' };
  it.each([
    [lock, 'headlines must be a list'],
    [['one-owner'], 'headlines[0] must have a title and a property'],
    [[lock, { title: '', property: 'other' }], 'headlines[1] must have a title and a property'],
    [[{ ...lock, figures: '' }], "has no key 'figures'"],
    [[{ ...lock, figure: () => '' }], 'must have strings as figure and measure'],
    [[{ ...lock, related: [{ property: 'other' }] }], 'must have a list of property ids'],
    [[{ ...lock, figure: '{waitMs.p95}' }], 'has the placeholder {waitMs.p95}'],
    [[{ ...lock, related: [{ property: 'other', figure: '{n}' }] }], 'has the placeholder {n}'],
    [[{ ...lock, related: ['one-grnt'] }], "names the property 'one-grnt', which does not exist"],
    [[lock, { title: 'again', property: 'one-owner' }], "name the property 'one-owner' twice"],
    [[lock, { title: 'lock', property: 'other' }], "have the title 'lock' twice"],
  ])('are rejected if they are invalid: %j', (headlines, message) => {
    expect(() => define(headlines)).toThrow(message);
  });
});
