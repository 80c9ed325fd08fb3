exports.gate = require('./native-require.cjs')('../../dist/gates/runners/jest.js').gateFor(globalThis);
