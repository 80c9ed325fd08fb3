module.exports = { __esModule: true, ...require('./native-require.cjs')('../../dist/exports/assert.js') };
