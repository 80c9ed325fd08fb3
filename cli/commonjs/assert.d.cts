export * from '../../dist/cli/exports/assert.js';
