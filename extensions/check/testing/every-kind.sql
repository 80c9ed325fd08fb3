create table entries (amount int);
create view balance as select sum(amount) as total from entries;
create table accounts (id int primary key, balance int);
create table limits (daily int);
create sequence numbers;
create table invoices (number text primary key default lpad(nextval('numbers')::text, 4, '0'));
insert into entries values (10);
insert into accounts values (1, 100), (2, 100);
insert into limits values (0);
create table crashing (n int);
create table hanging (n int);
create table unfinished (n int);
create table leaking (n int);
create table limited (n int);

create database billing;
\connect billing
create table credits (amount numeric, note jsonb not null);
insert into credits values (9007199254740992, 'null');
