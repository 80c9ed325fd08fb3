import { LANGUAGE } from './table/language.ts';
import { MODULES } from './table/modules.ts';
import { NETWORK_MODULES } from './table/network-modules.ts';
import { SYSTEM_MODULES } from './table/system-modules.ts';
import type { ApiTable, Treatment } from './table/table-types.ts';
import { WEB_GLOBALS } from './table/web-globals.ts';

/** Every public member of the supported versions of Node. One that is not listed here is refused. */
export const API_TABLE: ApiTable = {
  ...LANGUAGE,
  ...WEB_GLOBALS,
  ...MODULES,
  ...SYSTEM_MODULES,
  ...NETWORK_MODULES,
};

/** The treatment of each listed member of an object. */
export function treatmentsOf(path: string): ReadonlyMap<string, Treatment> {
  const treatments = new Map<string, Treatment>();
  for (const [treatment, names] of Object.entries(API_TABLE[path] ?? {}))
    for (const name of names.split(/\s+/)) treatments.set(name, treatment as Treatment);
  return treatments;
}

/** Whether an object belongs to the JavaScript engine, whose own functions are all native. */
export function isOfLanguage(path: string): boolean {
  return path in LANGUAGE;
}

/** The modules in the table, and its other objects with which a path starts. */
export function tableRoots(): readonly string[] {
  return Object.keys(API_TABLE).filter((path) => !path.includes('.'));
}
