export * from '../../dist/exports/index.js';
