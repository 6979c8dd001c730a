package dev.cascade.models.trespass.program;

import dev.cascade.models.jvm.JvmConfig;

/** Stands for a part of the life cycle that depends on one kind of program. */
record KnowsTheJvm(JvmConfig config) {}
