create table entry (writer int, place int, side int, note text, primary key (writer, place, side));
-- A restart must find the function behind this default.
create sequence Page_SEQ;
create table page (id bigint default nextval('Page_SEQ'));
