create table waiting (id int);
create table finished (id int);
create function copy_jobs() returns int language sql as 'insert into finished table waiting; select 0';
create function drop_jobs() returns int language sql as 'delete from waiting; select 0';
