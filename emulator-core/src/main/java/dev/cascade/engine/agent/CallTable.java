package dev.cascade.engine.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.objectweb.asm.ClassReader;

/** Finds the {@link RealCall} and the {@link Redirect} of a call. Thread-safe. */
final class CallTable {
  static final int NONE = -1;

  private static final int METHOD_REF = 10; // constant pool tags, JVMS §4.4
  private static final int INTERFACE_METHOD_REF = 11;

  private static volatile CallTable current = new CallTable(List.of());

  /** The hooks of a call; rules are given by their index. */
  record Treatment(int rule, int redirect, boolean seedsReceiver, boolean seedsResult) {
    boolean isNone() {
      return rule == NONE && redirect == NONE && !seedsReceiver && !seedsResult;
    }
  }

  private record Candidates(List<Integer> rules, List<Integer> redirects) {}

  /** Redirects by rising priority; append only, as rewritten classes hold their indices. */
  private final List<Redirect> redirects;

  /** Bounded by the types that loaded classes name. */
  private final Map<String, Candidates> byOwner = new ConcurrentHashMap<>();

  private CallTable(List<Redirect> redirects) {
    this.redirects = redirects;
  }

  /** Adds redirects that go before the present ones; the first of them that matches counts. */
  CallTable with(List<Redirect> added) {
    List<Redirect> all = new ArrayList<>(redirects);
    added.forEach(one -> all.add(redirects.size(), one));
    return new CallTable(all);
  }

  static CallTable current() {
    return current;
  }

  void makeCurrent() {
    current = this;
  }

  boolean hasRedirects() {
    return !redirects.isEmpty();
  }

  Redirect redirect(int index) {
    return redirects.get(index);
  }

  /** Whether a class refers to any method that needs a hook. */
  boolean concerns(byte[] bytes) {
    return refersTo(bytes, (owner, method) -> !treatment(owner, method).isNone());
  }

  /** Tests the owner, and the name with the descriptor, of each method that a class refers to. */
  static boolean refersTo(byte[] bytes, BiPredicate<String, String> test) {
    ClassReader reader = ClassFiles.reader(bytes);
    char[] buffer = new char[reader.getMaxStringLength()];
    for (int i = 1; i < reader.getItemCount(); i++) {
      int at = reader.getItem(i);
      int tag = at == 0 ? 0 : reader.readByte(at - 1);
      if (tag == METHOD_REF || tag == INTERFACE_METHOD_REF) {
        int method = reader.getItem(reader.readUnsignedShort(at + 2));
        if (test.test(
            reader.readClass(at, buffer),
            reader.readUTF8(method, buffer) + reader.readUTF8(method + 2, buffer))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Looks up a call; the first rule that matches counts. */
  Treatment treatment(String owner, String method) {
    Candidates candidates = byOwner.computeIfAbsent(owner, this::candidates);
    int rule = NONE;
    for (int index : candidates.rules()) {
      if (rule == NONE && RealCall.ALL.get(index).method().matcher(method).lookingAt()) {
        rule = index;
      }
    }
    int redirect = NONE;
    for (int index : candidates.redirects()) {
      if (redirects.get(index).method().matcher(method).lookingAt()) {
        redirect = index;
      }
    }
    boolean isRandom = owner.contains("Random");
    return new Treatment(
        rule,
        redirect,
        isRandom && RealCall.SEEDS_RECEIVER.matcher(owner + "." + method).matches(),
        isRandom && RealCall.SEEDS_RESULT.matcher(owner + "." + method).matches());
  }

  private Candidates candidates(String owner) {
    String name = owner.replace('/', '.');
    return new Candidates(
        indices(
            RealCall.ALL,
            rule -> (hasRedirects() || !rule.isStrict()) && rule.owner().matcher(name).matches()),
        indices(redirects, rule -> rule.owner().matcher(name).matches()));
  }

  private static <T> List<Integer> indices(List<T> all, Predicate<T> test) {
    return IntStream.range(0, all.size()).filter(i -> test.test(all.get(i))).boxed().toList();
  }
}
