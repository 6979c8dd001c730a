/** Groups and confirms outages, and tests their assumptions. */
@NullMarked
package dev.cascade.study.audit.finding;

import org.jspecify.annotations.NullMarked;
