# Probes of clocks and timers. perl's time, date and bash read their clocks through the vDSO.
sub wall { call(228, 0, my $time = "\0" x 16); my ($s, $n) = unpack 'q2', $time; $s + $n / 1e9 }
sub is_now { my ($before, $read, $after) = (wall(), $_[0]->(), wall()); yes($before - $_[1] <= $read && $read <= $after) }

probe loader_knows_the_vdso => sub { `LD_TRACE_LOADED_OBJECTS=1 /bin/true` =~ /(linux-vdso\S+)/ };
probe vdso_agrees_with_calls => sub {
  is_now(sub { time }, 1.1), is_now(sub { scalar `date +%s.%N` }, 0),
    is_now(sub { scalar `bash -c 'echo \$EPOCHREALTIME'` }, 0);
};
probe loop_on_the_clock_ends_and_lets_others_run => sub {
  my ($r, $w) = channel();
  child(sub { nap(0.001); put($w, 'ran') });
  system 'bash', '-c', 'end=$((${EPOCHREALTIME/.} + 20000)); while ((${EPOCHREALTIME/.} < end)); do :; done';
  get(readable($r));
};

# A negative clock is the CPU time of a process, or with the bit 4 of a thread.
probe only_clocks_that_exist_have_a_resolution => sub {
  waitpid my $gone = child(sub { }), 0;
  map { call(229, $_, 0) } 0 .. 7, 10, 11, 12, 99, -1, -5, map { -8 * $_ - 6, -8 * $_ - 2 } 0, $$, getppid, $gone;
};

# A kernel has 100 to 1,000 ticks in a second.
sub resolution { call(229, $_[0], my $time = "\0" x 16); unpack 'x8 q', $time }
probe coarse_clocks_have_the_resolution_of_a_tick => sub {
  yes(resolution(6) >= 1e6 && resolution(6) <= 1e7), map { resolution($_) == resolution(6) ? 'tick' : resolution($_) } 0 .. 7, 11, -8 .. -6, -4 .. -2;
};

# Returns two functions that read a clock in nanoseconds: by a call, and through libc and the vDSO.
sub readers {
  my ($clock, $at) = ($_[0], call(9, 0, 4096, 3, 0x22, -1, 0));
  my $function = DynaLoader::dl_find_symbol(DynaLoader::dl_load_file('libc.so.6', 0), 'clock_gettime');
  # mov edi, clock; mov rsi, at; mov rax, function; jmp rax
  my (undef, $fast) = code(unpack 'H*', pack 'C l n Q n Q n', 0xbf, $clock, 0x48be, $at, 0x48b8, $function, 0xffe0);
  map { my $read = $_; sub { $read->(); my ($s, $n) = unpack 'q2', peek($at, 16); $s * 1_000_000_000 + $n } }
    sub { call(228, $clock, $at) }, sub { $fast->(); 1 };
}
probe coarse_clocks_advance_in_ticks => sub {
  map {
    my ($coarse, $fine) = @$_;
    my ($by_call, $exact) = ((readers($coarse))[0], (readers($fine))[0]);
    map {
      my ($before, $first, $next) = ($by_call->(), $_->());
      1 until ($next = $_->()) != $first;
      yes($next - $first > 0.9 * resolution($coarse)), yes($before <= $first && $next <= $by_call->() && $next <= $exact->());
    } readers($coarse);
  } [5, 0], [6, 1];
};
probe raw_and_coarse_clocks_have_no_timers => sub {
  map { call(230, $_, 0, pack('q2', 0, 1), 0), call(222, $_, 0, my $id = "\0" x 4) } 4 .. 7;
};

sub set_timer { my ($d, $flags, @times) = @_; call(286, $d, $flags, pack('q4', map { int, ($_ - int) * 1e9 } @times), 0) }
sub expiries { my $n = call(0, $_[0], my $b = "\0" x 8, 8); $n eq 8 ? unpack 'Q', $b : $n }
sub setting { call(287, $_[0], my $b = "\0" x 32); my @t = unpack 'q4', $b; $t[0], $t[2] }

probe timer_rings_once => sub {
  my ($d, $start) = (call(283, 1, 0), now());
  set_timer($d, 0, 0, 0.02), expiries($d), yes(now() - $start >= 0.02), setting($d),
    call(72, $d, F_SETFL + 0, O_NONBLOCK + 0), expiries($d), call(0, $d, my $b = 'abcd', 4), call(1, $d, 'x' x 8, 8);
};
probe timer_counts_its_intervals => sub {
  my $d = call(283, 1, O_NONBLOCK + 0);
  set_timer($d, 1, 10, now() - 25.5), setting($d), expiries($d), expiries($d), setting($d),
    set_timer($d, 0, 0, 0), setting($d);
};
probe timer_on_the_wall_clock => sub { my $d = call(283, 0, 0); set_timer($d, 1, 0, wall() + 0.02), expiries($d) };
probe timer_gives_an_edge_for_each_setting => sub {
  my ($epoll, $d, $b) = (call(291, 0), call(283, 1, 0), "\0" x 12);
  call(233, $epoll, 1, $d, pack 'L Q', 0x80000001, 0),
    map { set_timer($d, 0, 0, 0.01), call(232, $epoll, $b, 1, 5000), call(232, $epoll, $b, 1, 20) } 1, 2;
};
probe timer_errors => sub {
  my $d = call(283, 1, 0);
  call(283, 2, 0), call(283, 1, 1), set_timer($d, 4, 0, 1), set_timer(fileno file('a'), 0, 0, 1),
    call(286, $d, 0, pack('q4', 0, 0, 0, 1e9), 0);
};
probe cpu_clock_of_a_thread => sub { map { call(228, -8 * $_ - 2, my $time = "\0" x 16) } $$, 0, 4_190_000 };
