import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { evidenceOfMysql } from './names-mysql.ts';

it.each([
  ['docker-compose.yml', 'services:\r\n  db:\r\n    image: mysql:8.4\r\n', 'mysql:8.4'],
  ['docker/compose.dev.yaml', "    image: 'docker.io/bitnami/mysql' # pinned", 'docker.io/bitnami/mysql'],
  ['.github/workflows/test.yml', '        image: percona/percona-server:8.0', 'percona/percona-server:8.0'],
  ['compose.yml', 'image:mysql-server  ', 'mysql-server'],
  ['compose.yml.old', 'image: mysql', null],
  ['.gitlab-ci.yml', '  - name: mysql:8', 'mysql:8'],
  ['compose.yaml', '  mysql:\n    name: mysql\n    image: mariadb:11\n    # image: mysql:8', null],
  ['compose.yaml', '    image: prom/mysqld-exporter', null],
])('finds the image in %s: %j', (file, text, image) => {
  expect(evidenceOfMysql(temporaryProject({ [file]: text }), [])).toBe(
    image && `${file} names the image ${image}`,
  );
});

it.each([
  ['-- Server version\t8.0.36', true],
  ['-- Server version  8', true],
  ["select '-- Server version 8'", false],
  ['create table a (b text) collate=utf8mb4_0900_ai_ci;', true],
  ['-- Server version\t10.11.6-MariaDB-0+deb12u1', false],
])('recognizes a schema of MySQL: %j', (text, isMysql) => {
  const root = temporaryProject({ 'package.json': {} });
  const evidence = evidenceOfMysql(root, [{ file: join(root, 'dump.sql'), text }]);
  expect(evidence).toBe(isMysql ? 'dump.sql was written for MySQL' : null);
});
