# Changes files 3 s into the run. After a restart, it prints what is left of the changes.
sub append { open my $f, '>>', $_[0]; put($f, $_[1]) }
sub change { sysopen my $f, $_[0], O_WRONLY | ($_[1] // 0); $f }

if (-e 'synced') {
  for (qw(synced written-through replaced created deleted truncated appended)) {
    print "$_ ", !-e ? 'missing' : text($_) || 'empty', "\n";
  }
  $_ = text('overwritten');
  print 'overwritten ', !/n/ ? 'old' : !/o/ ? 'new' : /on/ ? 'out of order' : 'in part', "\n";
  exit;
}

file($_, 'old') for qw(synced written-through replaced deleted truncated appended);
file('overwritten', 'o' x 8192);
call(162);
call(230, 0, 1, pack('q2', time - time % 60 + 3, 0), 0);

my $synced = change('synced');
call(18, fileno $synced, 'new', 3, 0);
call(75, fileno $synced);
put(change('written-through', 0x1000), 'new');

file('next', 'new');
rename 'next', 'replaced';
file('created', 'new');
unlink 'deleted';
truncate 'truncated', 0;
append('appended', $_) for 1, 2;
put(change('overwritten'), 'n' x 8192);
sleep;
