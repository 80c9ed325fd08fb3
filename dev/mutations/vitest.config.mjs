import { relative } from 'node:path';
import { BaseSequencer } from 'vitest/node';
import config from '../../vitest.config.ts';

/* The repository's configuration, with the two additions that mutation testing needs. */

const order = process.env['MUTATION_TESTS']?.split('\n');
const setupFiles = process.env['MUTATION_LOG'] === undefined ? [] : ['dev/mutations/log-test-file.ts'];

/** Runs the test files in the order of `MUTATION_TESTS`. */
class GivenOrder extends BaseSequencer {
  sort(files) {
    const rank = ({ moduleId }) => order.indexOf(relative('.', moduleId));
    return files.toSorted((a, b) => rank(a) - rank(b));
  }
}

export default {
  test: {
    ...config.test,
    ...(order !== undefined && { sequence: { sequencer: GivenOrder } }),
    projects: config.test.projects.map(({ test }) => ({ test: { ...test, setupFiles } })),
  },
};
