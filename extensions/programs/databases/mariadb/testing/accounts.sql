create definer = 'owner'@'10.%' view counted as select count(*) n from accounts;
create view doubled as select n * 2 n from counted;
create user reader identified by 'other' require ssl;
grant select on bank.* to reader;
