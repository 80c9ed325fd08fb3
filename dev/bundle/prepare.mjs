import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { buildPackage } from './build-package.mjs';
import { bundleOf } from './build.mjs';
import { ROOT } from './bundle.mjs';

/*
 * The script `prepare`, which npm runs after `npm ci`, before `npm pack`, and when a project installs this
 * folder or a git URL.
 *
 * `npm ci` in a checkout builds only the checkout's bundle, so that the first `npm run sim` need not write
 * anything. Neither that command nor `npm test` needs dist/. But an existing dist/ is renewed, because a
 * project may link to it.
 */
const { npm_command: command, npm_config_local_prefix: project } = process.env;
const isSetUp = command === 'ci' && project !== undefined && realpathSync(project) === ROOT;

if (!isSetUp || existsSync(join(ROOT, 'dist'))) await buildPackage();
await bundleOf('sim');
