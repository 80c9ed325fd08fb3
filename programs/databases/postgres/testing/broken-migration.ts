/** Does not get far. */
throw new Error(`no table for ${String(process.env['PGDATABASE'])}`);
