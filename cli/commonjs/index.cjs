module.exports = { __esModule: true, ...require('./native-require.cjs')('../../dist/cli/exports/index.js') };
