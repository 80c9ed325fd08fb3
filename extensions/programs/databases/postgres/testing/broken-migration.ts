/** A migration script that fails immediately. */
throw new Error(`no table for ${String(process.env['PGDATABASE'])}`);
