create table accounts (id int primary key, balance int not null);
insert into accounts values (1, 100), (2, 100), (3, 100);

create table transfers (
  id int primary key auto_increment,
  token uuid default uuid(),
  luck double,
  made datetime(6) default now(6),
  note text
);

DELIMITER //
create procedure pay_in(account int, amount int)
begin
  update accounts set balance = balance + amount where id = account;
  select 'done; thanks' as said;
end//
DELIMITER ;
