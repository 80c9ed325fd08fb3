create table accounts (id integer primary key);

create tabel orders (id integer primary key);
