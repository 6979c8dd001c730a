create table entry (writer int, place int, side int, note text, primary key (writer, place, side));
