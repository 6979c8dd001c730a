# Descriptors that only name a file, files without a name, and the limits of a process.

sub path { call(2, $_[0], 0x200000 | ($_[1] // 0)) }
sub size { my $result = call(5, $_[0], my $s = "\0" x 144); $result or unpack 'x48 q', $s }
sub nameless { open my $f, '+<&=', call(2, '.', 0x410000 | O_RDWR | ($_[0] // 0), 0640) or die $!; $f }
sub name { call(265, -100, '/proc/self/fd/' . fileno $_[0], -100, $_[1], 0x400) }
sub limit { call(97, $_[0], my $old = "\0" x 16); call(160, $_[0], pack 'q a8', $_[1], substr $old, 8) }
sub exchange { call(316, -100, $_[0], -100, $_[1], 2) }

probe path_only => sub {
  chmod 0, file('a', 'abc');
  my $d = path('a', O_RDWR | O_TRUNC);
  size($d), size(call(32, $d)), call(72, $d, F_GETFL), call(0, $d, my $b = 'x', 1), call(1, $d, 'x', 1),
    call(8, $d, 0, 0), call(74, $d), call(73, $d, LOCK_SH), call(91, $d, 0600), call(72, $d, F_SETFL, 0),
    call(9, 0, 1, 1, 2, $d, 0), call(90, "/proc/self/fd/$d", 0600), text("/proc/self/fd/$d"), call(3, $d),
    path('b', O_CREAT), path('a', O_DIRECTORY);
};
probe path_of_a_link_or_folder => sub {
  mkdir 'a';
  symlink 'missing', 'a/l';
  my ($folder, $link, $text) = (path('a'), path('a/l', O_NOFOLLOW), '.' x 9);
  size($link), call(267, $link, '', $text, 9), $text, call(260, $link, '', -1, -1, 0x1000),
    call(217, $folder, my $list = 'x' x 99, 99), call(81, $link), call(81, $folder), readlink 'l';
};
probe path_cannot_be_polled => sub {
  my $entries = pack '(i s s)2', map { path('.'), $_, 0 } 5, 0;
  call(7, $entries, 2, 0), unpack '(x6 s)2', $entries;
};
probe path_keeps_a_lock => sub {
  my $lock = pack 's s x4 q q i x4', F_WRLCK, 0, 0, 0, 0;
  fcntl my $f = file('a'), F_SETLK, $lock;
  call(3, path('a')), status(child(sub { POSIX::_exit(fcntl($f, F_SETLK, $lock) ? 0 : 1) }));
};
probe file_without_a_name => sub {
  my ($f, $private) = (nameless(), nameless(O_EXCL));
  put($f, 'abc'), (stat $f)[2, 3], names('.'), name($f, 'a'), text('a'), (stat $f)[3], name($private, 'b'),
    ok(unlink 'a'), name($f, 'c'), text('/proc/self/fd/' . fileno $f), call(2, '.', 0x410000, 0600);
};
probe exchange => sub {
  mkdir 'd';
  file($_, $_) for 'a', 'b', 'd/c';
  exchange('a', 'b'), text('a'), text('b'), exchange('a', 'none'), exchange('d', 'd/c'), exchange('a', 'a'),
    exchange('a', 'd'), text('a/c'), text('d'), call(316, -100, 'a', -100, 'b', 3);
};
probe lock_of_an_installed_file => sub {
  my ($one, $other) = map { open my $f, '<', $_ or die $!; $f } '/bin/sh', '/bin/../bin/sh';
  ok(flock $one, LOCK_EX), ok(flock $other, LOCK_SH | LOCK_NB), ok(close $one), ok(flock $other, LOCK_SH);
};
probe size_of_a_pipe => sub {
  my ($r, $w) = channel();
  map({ call(72, fileno $r, 1031, $_) } 0, 4097, 100_000), put(unblock($w), 'x' x 200_000),
    map({ call(72, fileno $r, 1031, $_) } 65_536, 1 << 20, (1 << 20) + 1), put($w, 'x'), call(72, fileno $w, 1032);
};
probe limit_of_a_files_size => sub {
  my ($f, $large) = (file('a'), file('b', 'x' x 30));
  my ($r, $w) = channel();
  my $ended = status(child(sub { limit(1, 0); put($f, 'x') }));
  status(child(sub {
    my $signals = 0;
    $SIG{XFSZ} = sub { $signals++ };
    limit(1, 10);
    put($w, join ' ', put($f, 'x' x 25), put($f, 'x'), call(18, fileno $f, 'x', 1, 0), ok(truncate $f, 11),
      ok(truncate 'a', 11), ok(truncate $large, 20), $signals);
  })), get($r), $ended;
};
# The code touches the stack 12 MiB below its pointer: mov rax, rsp; sub rsp, 12 MiB; push rax; pop rsp; ret
probe limit_of_the_stack => sub {
  my (undef, $reach) = code('4889e0 4881ec0000c000 50 5c c3');
  map({ my $bytes = $_; status(child(sub { limit(3, $bytes); $reach->() })) } 8 << 20, 16 << 20),
    limit(3, 16 << 20), qx(ulimit -s; true);
};
probe limit_of_processes => sub { limit(6, 1), call(57) };
probe limits_by_id => sub {
  my $result = call(302, 0 + $$, 7, pack('q2', 50, 60), 0);
  call(97, 7, my $now = "\0" x 16);
  my $child = child(sub { });
  $result, unpack('q2', $now), status($child), call(302, $child, 7, 0, $now);
};
