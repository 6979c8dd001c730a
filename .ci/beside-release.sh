# shellcheck shell=bash
# Sourced by the benchmarks that run examples/orders beside release 0.7, whose checkout is their first argument.
if [[ ! -d ${1:-}/examples/orders ]]; then
  echo "Give a checkout of release 0.7 (commit e24e2a405)." >&2
  exit 2
fi
release=$(cd "$1" && pwd)
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit 1
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
read -ra flags <<<"$(sed -n 's|.*<argLine>\(.*\)</argLine>|\1|p' examples/orders/pom.xml)"

# Both sides get this checkout's example, and its libraries before those of Cascade.
launcher='<dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId></dependency>'
perl -0pe "s|<dependency>\s*<groupId>dev.cascade.*?</dependency>|$launcher|s" examples/orders/pom.xml >"$out/pom.xml"
mvn -B -q -f "$out/pom.xml" dependency:build-classpath -Dmdep.outputFile="$out/libraries"
cp -r examples/orders/src "$out"

kit() { # release or present
  local checkout=$PWD
  [[ $1 != release ]] || checkout=$release
  mvn -B -q -Dunchecked -f "$checkout/pom.xml" -pl emulator-models -am compile dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile="$out/$1.libraries"
  jar cf "$out/$1-core.jar" -C "$checkout/emulator-core/target/classes" .
  jar cf "$out/$1-models.jar" -C "$checkout/emulator-models/target/classes" .
  echo "$(cat "$out/libraries"):$out/$1-models.jar:$out/$1-core.jar:$(tr : '\n' <"$out/$1.libraries" | grep -v emulator-core | paste -sd:)" >"$out/$1.kit"
}

build() { # a name, a kit, and a folder; compiles that and $out/src
  echo "$out/$1:$out/src/main/resources:$(cat "$out/$2.kit")" >"$out/$1.path"
  find "$out/src" "$3" -name '*.java' -print0 | xargs -0 javac -parameters -proc:none -d "$out/$1" -cp "$(cat "$out/$1.path")"
}

launch() { # a name, and arguments of java; writes $out/log
  if ! java "${flags[@]}" -XX:+IgnoreUnrecognizedVMOptions -Dcascade.runs="$out/runs" -cp "$(cat "$out/$1.path")" "${@:2}" >"$out/log" 2>"$out/errors"; then
    tail -n 30 "$out/log" "$out/errors" >&2
    exit 1
  fi
}
