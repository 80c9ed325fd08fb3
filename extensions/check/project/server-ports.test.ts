import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { portsOfServers } from './server-ports.ts';

it('adds the valid ports of env files, Compose files and variables to the usual ones', () => {
  const directory = temporaryProject({
    '.env.test': 'DB_PORT=1\nREDIS_PORT=0\nMONGO_PORT=65536\nSMTP_PORT=65535\nDB_PASSWORD=7\nPG_PORT=x8',
    'test.env': 'N=12\nCACHE=redis://ann:9/x@cache:${N}/10\nMONGO_HOST=mongo:13\nDB_URL=mysql://db',
    'a.env.txt': 'DB_PORT=6',
    'compose.yml':
      "services: { a: { image: postgres, ports: ['14:5432'] }, b: { image: nginx, ports: ['5:80'] } }",
  });
  const usual = portsOfServers(temporaryProject({}), {}, 'mariadb');
  const ports = portsOfServers(directory, { REDIS_PORT: '15', MONGO_PORT: '5432' }, 'mariadb');
  expect(Object.fromEntries([...ports].filter(([port]) => !usual.has(port)))).toEqual({
    1: 'mariadb',
    12: 'redis',
    13: 'mongodb',
    14: 'postgres',
    15: 'redis',
    65_535: 'mail',
  });
  expect(ports.get(5432)).toBe('postgres');
});
