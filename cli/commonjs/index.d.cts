export * from '../../dist/cli/exports/index.js';
