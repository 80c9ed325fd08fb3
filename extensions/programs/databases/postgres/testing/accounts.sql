create table accounts (id integer primary key, balance integer not null);
insert into accounts values (1, 100), (2, 100);
