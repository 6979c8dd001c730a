# Helpers for all scripts of LinuxCallsScenarioTest. They use only modules of Debian's perl-base.
# Numbers of system calls and their flags are those of Linux on x86-64.
use strict;
use Errno;
use Fcntl qw(:DEFAULT :flock :mode);
use POSIX ();
use Socket qw(:DEFAULT IPPROTO_TCP TCP_NODELAY MSG_DONTWAIT MSG_WAITALL);
$| = 1;

# A real process inherits these from the JVM.
umask 022;
POSIX::sigprocmask(POSIX::SIG_SETMASK, POSIX::SigSet->new);
$SIG{$_} = 'DEFAULT' for qw(PIPE TERM USR1 USR2 ALRM);

# Emulated programs never run as root, so the real ones must not either.
if ($> == 0) {
  chmod 0777, '.';
  $) = '65534 65534';
  POSIX::setgid(65534);
  POSIX::setuid(65534) or die "setuid: $!";
}

sub error { (sort grep { $!{$_} } keys %!)[0] // 'no error' }
sub ok { $_[0] ? 'ok' : error() }
sub yes { $_[0] ? 'yes' : 'no' }

# Makes a system call, and returns its result or the name of its error. Texts are passed by their
# addresses, and variables among them get what the call stores.
sub call {
  my ($number, @copies) = @_;
  my $result = syscall $number, @copies;
  $_[$_] eq $copies[$_ - 1] or $_[$_] = $copies[$_ - 1] for 1 .. $#_;
  $result == -1 ? error() : $result;
}

sub now { call(228, 1, my $time = "\0" x 16); my ($s, $n) = unpack 'q2', $time; $s + $n / 1e9 }
sub nap { select undef, undef, undef, $_[0] // 0.03 }
sub timer { call(38, 0, pack('q4', 0, ($_[1] // 0) * 1e6, 0, $_[0] * 1e6), 0) }

sub put { syswrite($_[0], $_[1]) // error() }
sub get { my $n = sysread $_[0], my $bytes, $_[1] // 99; $n ? $bytes : defined $n ? 'end' : error() }
sub unblock { fcntl $_[0], F_SETFL, O_NONBLOCK; $_[0] }
sub opens { ok(sysopen my $f, $_[0], $_[1]) }
sub text { open my $f, '<', $_[0] or return error(); local $/; scalar <$f> }
sub names { opendir my $d, $_[0] or return error(); join ',', sort readdir $d }

sub file {
  sysopen my $f, $_[0], O_RDWR | O_CREAT | O_TRUNC or die "$_[0]: $!";
  syswrite $f, $_[1] // '';
  sysseek $f, 0, 0;
  $f;
}

sub channel { pipe my $r, my $w or die $!; $r, $w }
sub pair { socketpair my $x, my $y, AF_UNIX, SOCK_STREAM, 0 or die $!; $x, $y }
sub tcp { socket my $s, AF_INET, SOCK_STREAM, 0 or die $!; $s }

# The events of poll(2), after a wait of some milliseconds.
sub events {
  my ($handle, $wanted, $millis) = @_;
  my $entry = pack 'i s s', fileno $handle, $wanted // 0x2005, 0;
  call(7, $entry, 1, $millis // 0);
  sprintf '0x%x', unpack 'x6 s', $entry;
}
sub readable { events($_[0], 1, 5000); $_[0] }

sub peek { unpack "P$_[1]", pack 'Q', $_[0] }
sub poke { my ($r, $w) = channel(); put($w, $_[1]); call(0, fileno $r, $_[0], length $_[1]) }

# Loads machine code, given in hex, and returns its address and a function that runs it.
sub code {
  poke(my $at = call(9, 0, 4096, 7, 0x22, -1, 0), pack 'H*', $_[0] =~ s/#.*|\s//gr);
  $at, DynaLoader::dl_install_xsub("code$at", $at);
}

sub child { my $pid = fork // die $!; return $pid if $pid; $_[0]->(); POSIX::_exit(0) }
sub status { waitpid $_[0], 0; $? & 127 ? 'signal ' . ($? & 127) : 'exit ' . ($? >> 8) }

# Prints the results of some code in one line. It has its own process and folder.
sub probe {
  my ($name, $code) = @_;
  my $status = status(child(sub {
    mkdir $name and chdir $name or die "$name: $!";
    alarm 10;
    my @results = eval { $code->() };
    print "$name: ", $@ ? "BROKEN $@" : join(' | ', @results) =~ s/[^ -~]/./gr, "\n";
  }));
  print "$name: BROKEN by $status\n" if $status ne 'exit 0';
}
