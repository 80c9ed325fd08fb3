import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { relativePath } from '../../reports/paths.ts';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import { formatLocation, parseStackLocations } from './stack-locations.ts';

it("reads each form of V8's frames, and leaves out packages and Node itself", () => {
  const directory = temporaryProject({ 'copy (2)/app.js': '', 'node_modules/a.js': '' });
  const file = join(directory, 'copy (2)/app.js');
  const frames = [
    `${file}:12:34`,
    `step (${file}:12:34)`,
    `Object.api.$step (${file}:12:34)`,
    `new Lock (${pathToFileURL(file).href}?v=12:12:34)`,
    `Object.<anonymous> (${file}:12:34)`,
    `${directory}/node_modules/a.js:1:1`,
    'run (node:internal/main:1:1)',
  ];
  const locations = parseStackLocations([
    `Error: failed at ${file}:1:1`,
    ...frames.map((frame) => `    at ${frame}`),
  ]);
  expect(locations.map(({ name, position }) => [name, formatLocation(position)])).toEqual(
    [null, 'step', '$step', 'Lock', null].map((name) => [name, `${relativePath('.', file)}:12:34`]),
  );
});
