import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { RELEASE } from './release.ts';
import { inRepository } from './testing/repository.ts';

it('the release that nodes report is the version of the package', () => {
  expect(JSON.parse(readFileSync(inRepository('package.json'), 'utf8'))).toMatchObject({ version: RELEASE });
});
