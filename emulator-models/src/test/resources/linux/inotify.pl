# Probes of inotify. An event shows as its watch, its mask and its name.
sub instance { open my $f, '<&=', call(294, O_NONBLOCK) or die $!; $f }
sub watch { call(254, fileno $_[0], my $path = $_[1], $_[2] // 0xfff) }
sub seen {
  my ($bytes, @all) = get($_[0], 4096);
  return $bytes if $bytes =~ /^E/;
  while (length $bytes) {
    my ($id, $mask, $name) = unpack 'i I x4 I/Z', $bytes;
    push @all, sprintf '%d:%x:%s', $id, $mask, $name;
    substr $bytes, 0, 16 + unpack('x12 I', $bytes), '';
  }
  "@all";
}

probe life_of_a_file => sub {
  watch(my $i = instance(), '.');
  seen($i), events($i), ok(close file('a', 'x')), events($i), seen($i), text('a'), seen($i), ok(chmod 0600, 'a'), seen($i),
    ok(truncate 'a', 0), seen($i), ok(rename 'a', 'b'), seen($i), ok(unlink 'b'), seen($i);
};
probe folders_and_links => sub {
  watch(my $i = instance(), '.', 0x3c0);
  ok(mkdir 'd'), ok(close file('d/a')), ok(symlink 'd', 'l'), ok(link 'd/a', 'h'), ok(rename 'd/a', 'a'), ok(rmdir 'd'), seen($i);
};
probe watched_file => sub {
  close file('a');
  watch(my $i = instance(), 'a', 0xc06);
  ok(rename 'a', 'b'), seen($i), ok(utime 1, 1, 'b'), seen($i), ok(unlink 'b'), seen($i), call(255, fileno $i, 1);
};
probe equal_events_are_one => sub {
  my ($i, $f) = (instance(), file('a'));
  watch($i, 'a', 2), put($f, 'x'), put($f, 'y'), get($i, 15), seen($i);
};
probe flags => sub {
  my ($i, $f) = (instance(), file('a'));
  watch($i, 'missing'), watch($i, 'a', 0x1000002), watch($f, 'a'), watch($i, 'a', 0x80000002), put($f, 'x'), put($f, 'y'),
    seen($i), watch($i, 'a', 2), watch($i, 'a', 0x20000004), ok(chmod 0600, 'a'), put($f, 'z'), call(255, fileno $i, 2), seen($i);
};
probe wakes_a_reader => sub {
  watch(my $i = instance(), '.', 0x100);
  child(sub { nap(); mkdir 'd' });
  seen(readable($i));
};
