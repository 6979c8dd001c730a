package dev.cascade.analysis;

import dev.cascade.fault.FaultText;
import dev.cascade.scenario.MethodStep;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

/** Describes a step of the method in the past tense: {@code took 80 % of the CPU of database}. */
final class DeedWords {
  private static final int SETTINGS_SHOWN = 2;

  private DeedWords() {}

  static String of(MethodStep step) {
    if (step.deed() instanceof MethodStep.Operate<?, ?> operate) {
      return "started `%s` on %s%s"
          .formatted(
              operate.action().name(),
              FaultText.hosts(operate.target()),
              settings((Record) operate.parameters()));
    }
    if (step.deed() instanceof MethodStep.Configure configure) {
      return "restarted %s with other settings".formatted(FaultText.hosts(configure.target()));
    }
    return ((MethodStep.Inject) step.deed()).fault().describe();
  }

  /** The first settings of an action, which say what it is about; the rest is how it is done. */
  private static String settings(Record parameters) {
    List<String> words = new ArrayList<>();
    for (RecordComponent component : parameters.getClass().getRecordComponents()) {
      String value = value(component, parameters);
      if (!value.isEmpty() && words.size() < SETTINGS_SHOWN) {
        words.add(component.getName() + " " + value);
      }
    }
    return words.isEmpty() ? "" : " (" + String.join(", ", words) + ")";
  }

  private static String value(RecordComponent component, Record parameters) {
    try {
      Method accessor = component.getAccessor();
      accessor.setAccessible(true); // parameters need not be public
      Object value = accessor.invoke(parameters);
      if (value instanceof List<?> list) {
        String first = list.isEmpty() ? "" : String.valueOf(list.get(0));
        return list.size() > 1 ? first + " and " + (list.size() - 1) + " more" : first;
      }
      return value instanceof String || value instanceof Number ? value.toString() : "";
    } catch (ReflectiveOperationException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
