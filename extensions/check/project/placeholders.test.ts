import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { generatedSecret, hidingPlaceholders } from './placeholders.ts';
import { isExampleFile } from '../../../platform/secrets/env-files.ts';

it('tells templates from private env files', () => {
  const templates = [
    'api/.env.example',
    'env-example-relational',
    '.env.local.dist',
    '.env.default',
    'sample.env',
    'dotenv.example',
    'config/local.example.json',
  ];
  const others = ['.env', '.env.test', 'example/.env', 'config/local.json', 'example.env.local'];
  expect([...templates, ...others].filter(isExampleFile)).toEqual(templates);
});

it('names the placeholders that hide a value of the tests, but no addresses and no chosen values', () => {
  const names = ['KEY', 'SUPPORT', 'HOST_KEY', 'PORT', 'API_HOST', 'DB_USER'];
  const text = (all: string[], value: string): string => all.map((name) => `${name}=${value}\n`).join('');
  const directory = temporaryProject({
    '.env.example': text([...names, 'SAME', 'UNUSED'], 'a'),
    '.env.sample': 'UNUSED=b',
    'local.env': 'CHOSEN=a',
    '.env.test': `${text([...names, 'SECRET', 'CHOSEN'], 'b')}SAME=a`,
  });
  const paths = (file: string): string[] =>
    [file, '.env.sample', 'local.env'].map((each) => join(directory, each));
  const variables = {
    ...Object.fromEntries([...names, 'SAME', 'UNUSED', 'CHOSEN'].map((name) => [name, 'a'])),
    SECRET: generatedSecret('SECRET'),
  };
  expect(hidingPlaceholders(variables, paths('.env.example'), paths('.env.test'))).toEqual([
    'KEY',
    'SUPPORT',
    'HOST_KEY',
    'SECRET',
  ]);
});
