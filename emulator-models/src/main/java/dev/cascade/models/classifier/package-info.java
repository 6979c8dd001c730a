/**
 * A file-based external node classifier, as in Puppet: it lists nodes with their classes and
 * profile, and the profile that each service needs. Some jobs change it while others read it. Not
 * modeled: other contents of such files, and programs that generate them.
 */
@NullMarked
package dev.cascade.models.classifier;

import org.jspecify.annotations.NullMarked;
