/** Edits the text of a scenario: reduces it for explore, adds steps for the live page. */
@NullMarked
package dev.cascade.scenario.edit;

import org.jspecify.annotations.NullMarked;
