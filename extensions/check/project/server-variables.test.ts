import { expect, it } from 'vitest';
import { serverVariable } from './server-variables.ts';

it.each(
  Object.entries({
    'postgres url': 'X=postgres://a X=postgresql://a POSTGRES_URI= PG_CONNECTION_STRING=your_url_here',
    'mariadb url': 'X=mysql://a X=mysql2://a X=mariadb://a DATABASE_URL= DATABASE_URL_TEST=',
    'mongodb url': 'X=mongodb://a DATABASE_URL=mongodb+srv://a',
    'redis url': 'X=redis://a X=rediss://a VALKEY_URL=',
    'mail url': 'X=smtp://a X=smtps://a',
    'redis address': 'REDIS_URL=cache.local:6379 REDIS_HOST=my-cache:6380',
    'mail host': 'SMTP_HOST=a.example EMAIL_HOSTNAME= APP_MAILER_HOST= MAIL_HOST_DEV=',
    'postgres port': 'PGPORT=1 APP_PG_PORT=1 POSTGRES_HOST_PORT=1',
    'mariadb user': 'MYSQL_USER= MARIADB_USERNAME= APP_DB_USER=',
    'mongodb password': 'MONGO_PASS=a:1 MONGO_USER_PASSWORD=',
    'mariadb tls': 'DB_SSL= DB_TLS_ENABLE= SQL_SECURE_ENABLED=',
    'mariadb database': 'DB= DATABASE= DB_NAME= MYSQL_DBNAME= TYPEORM_DATABASE=',
    'postgres database': 'PGDATABASE= POSTGRES_DB=',
    nothing: `PORT=1 GPG_USER= GMAIL_USER= IMDB_HOST= DBUS_HOST= PGADMIN_PORT= MONGOEXPRESS_PORT= MONGO_EXPRESS_PORT=
    ME_CONFIG_MONGODB_URL= DYNAMO_DB_HOST= MAIL_UI_PORT= MAIL_TRANSPORT= MAIL_IGNORE_TLS= REDIS_DB= DB_SSL_CA= DB_URL_FILE=
    DB_PASSWORD_FILE= DB_NAME_PREFIX= DB_PORTAL= DATABASE_URL=file:./dev.db DB_HOST=https://a DB_URL=jdbc:postgres://a
    X=jdbc:mysql://a X=jdbc:mongodb://a X=cache+redis://a X=ses+smtp://a`,
  }),
)('takes these variables of a project with MariaDB for: %s', (meaning, variables) => {
  for (const variable of variables.split(/\s+/)) {
    const [name = '', value = ''] = variable.split('=');
    const found = serverVariable(name, value, 'mariadb');
    expect(found === null ? 'nothing' : `${found.role} ${found.part}`, variable).toBe(meaning);
  }
});
