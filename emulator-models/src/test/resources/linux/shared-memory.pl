# /dev/shm is a file system of its own, with all that a folder can do.

# Runs some code in a new folder there, which it then deletes.
sub in_shm {
  open my $here, '<', '.'; # the user may not search the folders above it
  my ($disk, $folder) = ('/proc/self/fd/' . fileno $here, "/dev/shm/cascade-probe-$$");
  mkdir $folder and chdir $folder or die $!;
  my @results = eval { $_[0]->($disk) };
  my $failure = $@;
  chdir $disk;
  system 'rm', '-r', $folder;
  die $failure if $failure;
  @results;
}
sub memfd { open my $f, '+<&=', call(319, 'probe', 0) or die $!; $f }

probe folders => sub { in_shm(sub {
  ok(mkdir 'a'), ok(mkdir 'a'), put(file('a/b'), 'xy'), ok(rmdir 'a'), ok(rename 'a', 'c'), names('c'),
    text('c/b'), ok(symlink 'c/b', 'l'), text('l'), ok(unlink 'c/b'), text('l'), ok(rmdir 'c'), names('.');
}) };
probe way_out => sub { in_shm(sub {
  opens('../../null', O_WRONLY), ok(chdir '..'), POSIX::getcwd(), ok(chdir '..'), POSIX::getcwd();
}) };
probe other_file_system => sub { file('a'); in_shm(sub {
  my $disk = shift;
  file('b', 'x');
  call(137, '.', my $space = "\0" x 120);
  ok(rename "$disk/a", 'a'), ok(rename 'b', "$disk/b"), ok(link "$disk/a", 'a'), ok(link 'b', "$disk/b"),
    yes((stat 'b')[0] == (stat "$disk/a")[0]), sprintf('%x', unpack 'q', $space),
    ok(symlink POSIX::getcwd() . '/b', "$disk/l"), text("$disk/l");
}) };
# As sem_open does.
probe link_of_a_mapped_file => sub { in_shm(sub {
  my $at = call(9, 0, 3, 3, 1, fileno(my $f = file('new', 'abc')), 0);
  my @linked = (ok(link 'new', 'name'), ok(link 'new', 'name'), (stat $f)[3], ok(unlink 'new'));
  close $f;
  poke($at, 'x');
  @linked, text('name'), ok(unlink 'name'), peek($at, 3);
}) };
# As a worker of gunicorn does.
probe attributes_after_a_deletion => sub { in_shm(sub {
  my $f = file('a');
  my @set = (ok(chown $>, 0 + $), 'a'), ok(chown 0, 0, 'a'), ok(unlink 'a'), ok(chmod 1, $f), ok(utime 5, 7, $f));
  my @before = stat $f;
  nap();
  put($f, 'x');
  @set, @before[2, 3, 8, 9], yes((stat $f)[9] > 7);
}) };
probe locks_pipes_and_sockets => sub { in_shm(sub {
  flock my $f = file('a'), LOCK_EX;
  socket my $server, AF_UNIX, SOCK_STREAM, 0;
  socket my $client, AF_UNIX, SOCK_STREAM, 0;
  ok(flock file('a'), LOCK_SH | LOCK_NB), ok(POSIX::mkfifo('p', 0600)), opens('p', O_WRONLY | O_NONBLOCK),
    ok(bind $server, pack_sockaddr_un('s')), ok(listen $server, 1), ok(connect $client, pack_sockaddr_un('s'));
}) };
probe exchange_in_memory => sub { in_shm(sub {
  file($_, $_) for 'a', 'b';
  call(316, -100, 'a', -100, 'b', 2), text('a'), text('b');
}) };
probe offsets_of_a_memfd => sub {
  my ($f, $bytes) = (memfd(), '......');
  put($f, 'abc'), call(18, fileno $f, 'yz', 2, 4), call(17, fileno $f, $bytes, 6, 1), $bytes,
    0 + sysseek($f, 0, 1), call(285, fileno $f, 0, 0, 9), -s $f, ok(truncate $f, 2), call(74, fileno $f),
    text('/proc/self/fd/' . fileno $f), readlink('/proc/self/fd/' . fileno $f), (stat $f)[2, 3];
};
probe growth_of_a_mapping => sub {
  truncate my $f = memfd(), 8192;
  poke(call(25, call(9, 0, 4096, 3, 1, fileno $f, 0), 4096, 8192, 1) + 4096, 'x');
  sysseek $f, 4096, 0;
  get($f, 1);
};
