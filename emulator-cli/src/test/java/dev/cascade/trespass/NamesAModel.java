package dev.cascade.trespass;

import dev.cascade.models.trespass.UsesWhatModelsMustNot;

/** A core class that references a model, which references it back to form a package cycle. */
public final class NamesAModel {
  Class<?> model() {
    return UsesWhatModelsMustNot.class;
  }
}
