import type { DatabaseCopy } from './database-server.ts';

/** The tables, views and other objects of a database. */
export interface SchemaObjects {
  /** Returns the definition of each object, by the command that drops it. */
  list(): Promise<ReadonlyMap<string, string>>;
  drop(command: string): Promise<unknown>;
}

/**
 * Saves the state of a disposable database. Returns a function that drops the objects that have been added since, and
 * restores the data. If an object has been altered or dropped, that function changes nothing, and throws: the old rows
 * of a table of migrations would not describe the new schema.
 */
export async function saveInitialState(
  database: DatabaseCopy,
  objects?: SchemaObjects,
): Promise<() => Promise<void>> {
  const definitions = await objects?.list();
  const before = await database.store.read();
  const restoreCounters = await database.saveCounters();
  database.disconnect();
  return async () => {
    try {
      database.disconnect();
      if (objects !== undefined && definitions !== undefined) await dropAdded(objects, definitions);
      const now = await database.store.read();
      await database.store.write(
        before,
        Object.keys({ ...before, ...now }).filter((table) => before[table] !== now[table]),
      );
      await restoreCounters();
    } finally {
      database.disconnect();
    }
  };
}

async function dropAdded(objects: SchemaObjects, initial: ReadonlyMap<string, string>): Promise<void> {
  const current = await objects.list();
  if ([...initial].some(([command, definition]) => current.get(command) !== definition))
    throw new Error('they have altered or dropped a part of its schema');
  // Some objects, such as the index of a primary key, go only together with another one.
  for (const command of current.keys())
    if (!initial.has(command)) await objects.drop(command).catch(() => undefined);
  for (const command of (await objects.list()).keys()) if (!initial.has(command)) await objects.drop(command);
}
