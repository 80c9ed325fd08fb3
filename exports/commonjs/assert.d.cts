export * from '../../dist/exports/assert.js';
